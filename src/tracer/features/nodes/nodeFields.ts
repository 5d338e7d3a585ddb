// Decides which object or variable holds each field of `--node-state` for one node, and reports the changes.

import type { StateClaim } from '../../../model/source/factProbes.ts';
import type { NodeState } from '../../../model/trace/nodes.ts';
import { createObject, SafeWeakRef } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import {
  type Assignment,
  addCandidate,
  type Candidate,
  candidateOf,
  describeSeveral,
  type Followed,
  findRival,
  hasChanged,
  holderOf,
  type Origin,
  originOf,
  ranks,
} from './chosenField.ts';
import type { ChosenValues } from './chosenValues.ts';
import { hasField, readField } from './stateFollower.ts';

export interface StateChange {
  /** All fields that have had a value, in the order of the option. */
  readonly fields: NodeState;
  /** The constant that the number in each field stands for. */
  readonly names: NodeState | undefined;
  readonly site: number;
}

export interface FollowedNode {
  change(change: StateChange): void;
  note(text: string): void;
  /** Only for an instance. It gives the name of a value that is an instance too. */
  nameOfPeer?(value: unknown): string | undefined;
}

const rankOf: Readonly<Record<StateClaim, number>> = {
  holder: ranks.direct,
  newHolder: ranks.direct,
  whole: ranks.whole,
  nextWhole: ranks.whole,
  onlyAlias: ranks.alias,
  alias: ranks.none,
  candidate: ranks.none,
  nextCandidate: ranks.none,
  made: ranks.none,
  madeLocally: ranks.none,
};

export class NodeFields {
  readonly #fields: readonly Followed[];
  readonly #node: FollowedNode;

  constructor(fields: readonly ChosenValues[], node: FollowedNode) {
    this.#fields = fields.map((values) => ({
      values,
      name: values.field,
      rank: ranks.none,
      candidates: [],
      made: [],
      local: [],
      templates: createObject(null),
    }));
    this.#node = node;
  }

  /** `isInstance`: whether the holder is the node's own object. */
  assign(assignment: Assignment, isInstance = false): void {
    const { holder, claim, site, owner } = assignment;
    const fields = this.#fields;
    const field = fields[assignment.position]!;
    const isWithoutField = assignment.isProperty && !hasField(holder, field.name);
    if (rankOf[claim] === ranks.none && claim !== 'alias')
      return isWithoutField && claim !== 'nextCandidate' ? undefined : addCandidate(field, assignment);
    if (rankOf[claim] === ranks.whole && isWithoutField && field.origin?.owner !== owner) return;
    const rank = isInstance && claim !== 'alias' ? ranks.instance : rankOf[claim];
    if (claim === 'alias' || rank < field.rank) {
      if (candidateOf(field, holder)) this.#judgeCandidates(field);
      if (holderOf(field) !== holder) return;
    } else if (!takeHolder(field, assignment, rank))
      return this.#setAmbiguous(field, site, (claim === 'onlyAlias' && originOf(field, holder)) || assignment);
    if (this.#isContested(field)) return this.#setAmbiguous(field, site);
    const created = field.value === undefined && candidateOf(field, holder);
    if (created) this.#setValue(field, created.first, created.site);
    // An object can get the field after its creation.
    if (isWithoutField && claim === 'newHolder' && field.value === undefined) return;
    field.isProperty = assignment.isProperty;
    // The other fields that the holder was created with had their values before this change.
    for (let at = 0; at < fields.length; at++)
      if (fields[at]!.value === undefined && candidateOf(fields[at]!, holder)) this.#judgeCandidates(fields[at]!);
    this.#setValue(field, assignment.value, site);
  }

  /** The object of a new instance holds the fields for which no assignment has shown another holder. */
  adopt(self: object | undefined, className: string, site: number): void {
    for (let at = 0; at < this.#fields.length; at++) {
      const field = this.#fields[at]!;
      const { name, values } = field;
      if (field.rank > ranks.alias || !hasField(self, name) || (values.option !== name && values.option !== `${className}.${name}`))
        continue;
      field.holder = new SafeWeakRef(self);
      field.rank = ranks.whole;
      this.#setValue(field, readField(self, name), site);
    }
  }

  /** Finds the changes without a probe, such as those of `Object.assign`. */
  readAgain(): void {
    for (let at = 0; at < this.#fields.length; at++) {
      const field = this.#fields[at]!;
      this.#judgeCandidates(field);
      const holder = holderOf(field);
      if (isObject(holder) && (field.isProperty || hasField(holder, field.name))) this.#setValue(field, readField(holder, field.name), 0);
    }
  }

  /** A candidate that never changes may be a constant, such as a message. It gives no state unless the user has named it. */
  #judgeCandidates(field: Followed): void {
    const { candidates, rank } = field;
    if (rank > ranks.alias || field.holder === 'several' || candidates.length + field.made.length === 0) return;
    const isNamed = field.values.option !== field.name || (this.#node.nameOfPeer !== undefined && candidates[0]?.owner === 'state');
    const isState = candidates.length === 1 && (isNamed || field.holder !== undefined || hasChanged(candidates[0]!, field.name));
    const chosen = rank === ranks.none && (isState ? candidates[0] : this.#findHolderOfOtherField(field));
    if (chosen) {
      field.holder = chosen.object;
      field.isProperty = true;
      if (field.value === undefined) this.#setValue(field, chosen.first, chosen.site);
      return;
    }
    let hasRival = (rank === ranks.none && field.holder !== undefined && candidates.length > 0) || this.#isContested(field);
    for (let at = 0; at < candidates.length; at++)
      hasRival ||= candidates[at]!.object.deref() !== holderOf(field) && hasChanged(candidates[at]!, field.name);
    if (hasRival) this.#setAmbiguous(field, 0);
  }

  /** Whether the holder is only presumed from `peer.role = …`, while another object, such as `me`, was created with the field. */
  #isContested(field: Followed): boolean {
    if (field.rank !== ranks.alias) return false;
    const holder = holderOf(field);
    for (let at = 0; at < this.#fields.length; at++)
      if (this.#fields[at]!.rank > ranks.alias && holderOf(this.#fields[at]!) === holder) return false;
    return candidateOf(field, holder) === undefined && findRival(field, holder) !== undefined;
  }

  #findHolderOfOtherField(field: Followed): Candidate | undefined {
    let found: Candidate | undefined;
    for (let at = 0; at < this.#fields.length; at++) {
      const candidate = this.#fields[at] === field ? undefined : candidateOf(field, holderOf(this.#fields[at]!));
      if (found && candidate && found !== candidate) return undefined;
      found ??= candidate;
    }
    return found;
  }

  #setAmbiguous(field: Followed, site: number, rival?: Origin): void {
    if (field.holder === 'several') return;
    this.#node.note(describeSeveral(field, rival, this.#node.nameOfPeer !== undefined));
    field.holder = 'several';
    this.#setValue(field, Number.NaN, site);
  }

  #setValue(field: Followed, read: unknown, site: number): void {
    const next = this.#node.nameOfPeer?.(read) || field.values.read(read);
    if (next === field.value) return;
    field.value = next;
    const advice = next === '?' && field === this.#fields[0] ? field.values.adviseField(read) : '';
    if (advice !== '') this.#node.note(advice);
    const fields: Record<string, NodeState[string]> = createObject(null);
    let names: NodeState | undefined;
    for (let at = 0; at < this.#fields.length; at++) {
      const { name, value, values } = this.#fields[at]!;
      if (value !== undefined) fields[name] = value;
      if (values.nameOf(value) !== '') names = { ...names, [name]: values.nameOf(value) };
    }
    this.#node.change({ fields, names, site });
  }
}

/** Returns false if the field has another holder of this rank. */
function takeHolder(field: Followed, { holder, claim, root, owner, maker }: Assignment, rank: number): boolean {
  if (rank > field.rank) field.holder = undefined;
  field.rank = rank;
  // A variable that is declared again is another one, but an object can take the place of an earlier one.
  const isInSamePlace = claim === 'nextWhole' && field.origin?.owner === owner && (field.root?.deref() ?? null) === root;
  const replaces = holder !== 'variable' && (claim === 'newHolder' || isInSamePlace);
  if (holderOf(field) === holder) return holder !== 'variable' || claim !== 'newHolder';
  if (field.holder === 'several' || (field.holder !== undefined && !replaces)) return false;
  field.holder = holder === 'variable' ? holder : new SafeWeakRef(holder);
  field.origin = { owner, maker };
  if (!isInSamePlace) field.root = isObject(root) ? new SafeWeakRef(root) : undefined;
  return true;
}
