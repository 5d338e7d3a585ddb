// What is known about one field of `--node-state` in one node: the object that holds it, and those that might.

import type { StateClaim } from '../../../model/source/factProbes.ts';
import type { NodeState } from '../../../model/trace/nodes.ts';
import { SafeWeakRef } from '../../base/intrinsics.ts';
import { refuse } from '../../base/refusals.ts';
import type { ChosenValues } from './chosenValues.ts';
import { scalarOf } from './readAnnotation.ts';
import { readField } from './stateFollower.ts';

/** The names by which the user can choose a holder. Each is empty if there is none. */
export interface Origin {
  /** For `--node-state owner.role`. */
  readonly owner: string;
  /** For `--instances maker`. */
  readonly maker: string;
}

export interface Assignment extends Origin {
  readonly site: number;
  readonly position: number;
  readonly claim: StateClaim;
  readonly holder: object | 'variable';
  /** `a` for `a.b.role`. */
  readonly root: unknown;
  /** Whether the value is a property of the holder, which a private field is not. */
  readonly isProperty: boolean;
  readonly value: unknown;
  /** The names of variables that the code only makes other objects from. */
  readonly templates?: readonly string[] | undefined;
}

/** An object that was created with the field. */
export interface Candidate extends Origin {
  readonly site: number;
  readonly first: unknown;
  object: WeakRef<object>;
}

/** How a holder is known. A higher rank overrules a lower one. `instance`: the field is assigned in the node's own object. */
export const ranks = { none: 0, alias: 1, whole: 2, direct: 3, instance: 4 } as const;

export interface Followed {
  readonly values: ChosenValues;
  readonly name: string;
  /** The object that has the field, or the declaration of the variable. Absent before the first value. */
  holder?: WeakRef<object> | 'variable' | 'several' | undefined;
  rank: number;
  origin?: Origin;
  /** The object that keeps a state which is replaced as a whole. */
  root?: WeakRef<object> | undefined;
  isProperty?: boolean;
  readonly candidates: Candidate[];
  /** The kept objects that have the field from a copy or a call. They never become the holder without an assignment. */
  readonly made: Candidate[];
  /** As `made`, for the claim `madeLocally`. */
  readonly local: Candidate[];
  /** By the names of their variables. */
  readonly templates: Record<string, true>;
  value?: NodeState[string];
}

const maxCandidates = 16;

export function hasChanged({ object, first }: Candidate, name: string): boolean {
  const held = object.deref();
  return held !== undefined && scalarOf(readField(held, name)) !== scalarOf(first);
}

export function holderOf({ holder }: Followed): unknown {
  return typeof holder === 'object' ? holder.deref() : holder;
}

export function candidateOf({ candidates }: Pick<Followed, 'candidates'>, object: unknown): Candidate | undefined {
  for (let at = 0; object && at < candidates.length; at++) if (candidates[at]!.object.deref() === object) return candidates[at];
  return undefined;
}

export function addCandidate(field: Followed, { holder, owner, maker, site, claim, value, templates = [] }: Assignment): void {
  const object = new SafeWeakRef(holder as object);
  for (let at = 0; at < templates.length; at++) field.templates[templates[at]!] = true;
  const candidates = claim === 'made' ? field.made : claim === 'madeLocally' ? field.local : field.candidates;
  let at = claim === 'candidate' ? candidates.length : 0;
  while (at < candidates.length && candidates[at]!.owner !== owner) at++;
  // The next call of a function has another variable.
  if (claim === 'madeLocally' && candidates[at]?.object.deref() === (holderOf(field) ?? null)) return;
  if (at < candidates.length) candidates[at]!.object = object;
  else if (at < maxCandidates) candidates[at] = { owner, maker, site, object, first: value };
  else if (claim !== 'madeLocally') refuse('details');
}

/** Another object that may have the state instead of `holder`. A template is none if the field is in a kept copy too, or if the holder is a copy. */
export function findRival({ made, local, candidates, templates }: Followed, holder: unknown): Candidate | undefined {
  const hasCopy = made.length > 0 || candidateOf({ candidates: local }, holder) !== undefined;
  for (let at = 0; at < made.length + candidates.length; at++) {
    const other = at < made.length ? made[at]! : candidates[at - made.length]!;
    if (other.object.deref() !== holder && !(hasCopy && templates[other.owner])) return other;
  }
  return undefined;
}

/** The name under which the program has created the object. */
export function originOf({ candidates, made, local }: Followed, object: unknown): Origin | undefined {
  return candidateOf({ candidates }, object) ?? candidateOf({ candidates: made }, object) ?? candidateOf({ candidates: local }, object);
}

/** Advises only a name that tells the holders apart, and that the option will find. */
export function describeSeveral(field: Followed, rival: Origin | undefined, isInstance: boolean): string {
  const { name, values, origin, candidates } = field;
  const isPresumed = field.rank === ranks.alias;
  const one = (isPresumed ? originOf(field, holderOf(field)) : undefined) ?? origin ?? candidates[0];
  const other = rival ?? (isPresumed ? findRival(field, holderOf(field)) : candidates[origin ? 0 : 1]);
  const problem = `The state ${values.option} is unknown, because ${isInstance ? 'an instance' : 'a thread'} has several of them.`;
  if (!isInstance && one?.maker && one.maker === other?.maker && (one.owner === other.owner || !one.owner || !other.owner))
    return `${problem} If each ${one.maker} is a node, add --instances ${one.maker}, or choose Show Instances as Nodes in the editor.`;
  const owners =
    one?.owner === other?.owner || values.option !== name
      ? []
      : [one?.owner, other?.owner].filter((owner) => owner && !isOnlyTemplate(field, owner));
  if (owners.length === 0) return `${problem} Annotations can publish the state of each node.`;
  return `${problem} Name it as ${owners.map((owner) => `${owner}.${name}`).join(' or ')}.`;
}

/** Without a kept copy, a template may be the node, and its copies messages. */
function isOnlyTemplate({ made, templates }: Followed, owner: string): boolean {
  return made.length > 0 && templates[owner] === true;
}
