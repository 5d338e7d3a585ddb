// Ranks the classes and factories of a survey, to choose the nodes of `--instances auto`.

import type { Candidate, NodeChoice, Visit } from '../../model/trace/survey.ts';
import { findGroups, type Group, hasServer } from './groups.ts';
import { countRounds, hasCycle, isMost, type Message, nodeOf, nodesOf } from './traffic.ts';

export interface Ranking {
  /** Undefined if the program has no cluster. */
  readonly chosen: NodeChoice | undefined;
  /** The next best choices. Without a cluster, they have only calls that a list of observers or an object with its parts also has. */
  readonly runnersUp: readonly NodeChoice[];
  /** Whether the objects of an ordinary program can also have the traffic of the chosen ones. */
  readonly isPresumed?: boolean;
}

interface Rated extends Group {
  readonly strength: number;
}

type Births = ReadonlyMap<Candidate | undefined, Visit>;

const strengths = { none: 0, possible: 1, twoRounds: 2, weak: 3, mutual: 4 } as const;
const maxRunnersUp = 2;

export function chooseNodes(visits: readonly Visit[]): Ranking {
  const births = new Map(visits.filter(({ isBirth }) => isBirth).map((visit) => [visit.candidate, visit]));
  const groups = findGroups(visits).map((group) => ({ ...group, strength: strengthOf(group, births) }));
  const clusters = groups.filter(({ strength }) => strength > strengths.possible);
  const owned = clusters.map((part) => ({ part, owners: groups.filter((group) => roleOf(group, part, births) === 'owner') }));
  const simulators = groups.flatMap((group) => (clusters.some((part) => roleOf(group, part, births) === 'simulator') ? group.names : []));
  const promoted = owned.flatMap(({ part, owners }) => owners.map((owner) => ({ ...owner, strength: part.strength })));
  const isWhole = ({ names }: Group): boolean => !owned.some(({ part, owners }) => part.names === names && owners.length > 0);
  const ranked = [...clusters, ...promoted]
    .filter(({ names }) => !names.some((name) => simulators.includes(name)))
    .sort((a, b) => Number(isWhole(b)) - Number(isWhole(a)) || compare(a, b));
  const [chosen, ...others] = new Map(ranked.map((group) => [group.names, choiceOf(group)])).values();
  const ordinary = groups.filter(({ strength }) => strength === strengths.possible).sort(compare);
  const runnersUp = (chosen === undefined ? ordinary.map(choiceOf) : others).slice(0, maxRunnersUp);
  return { chosen, runnersUp, ...(chosen !== undefined && ranked[0]!.strength < strengths.mutual && { isPresumed: true }) };
}

function compare(a: Rated, b: Rated): number {
  const keysOf = ({ kind, strength, functions }: Rated): readonly number[] => [
    Number(kind.packageFolder === ''),
    strength,
    functions,
    Number(kind.isClass),
  ];
  const other = keysOf(a);
  return keysOf(b).reduce((order, key, at) => order || key - other[at]!, 0);
}

function strengthOf({ names, kind, messages, ports }: Group, births: Births): number {
  const isUsers = kind.packageFolder === '';
  const servers = new Set(ports.values()).size;
  // A function that each server calls can be a middleware.
  if (isUsers && names.every((name) => hasServer(name, ports)) && servers > names.length && ports.size <= 2 * servers)
    return kind.isClass ? strengths.mutual : strengths.possible;
  const isCallback = ({ from, to }: Message): boolean => creatorOf(from, names) === to;
  const unrelated = messages.filter((each) => !isCallback(each) && creatorOf(each.to, names) !== each.from);
  const isLetter = (each: Message): boolean => each.isLater && each.visit.hasContent && !isCallback(each);
  const isAsync = messages.some(({ isLater, visit }) => isLater || visit.isAsync);
  if (!isUsers) {
    const counted = kind.isStream ? messages : messages.filter((each) => isLetter(each) && each.call !== undefined);
    return hasCycle(counted) ? strengths.mutual : strengths.none;
  }
  if (names.length === 1) {
    if (hasCycle(kind.isClass && isAsync ? messages : unrelated)) return kind.isClass ? strengths.mutual : strengths.weak;
    const isWeak = kind.isClass ? unrelated.some(({ from, to }) => areSiblings(from, to, births)) : isMost(messages, isLetter);
    return isWeak && !kind.isStream ? strengths.weak : strengths.none;
  }
  if (hasCycle(unrelated.filter(isLetter))) return strengths.mutual;
  const byName = [...Map.groupBy(nodesOf(messages), ({ name }) => name).values()];
  const hasPeers = byName.some((own) => own.some((node, at) => at > 0 && areSiblings(own[at - 1]!, node, births)));
  if (kind.isClass && isAsync && hasPeers && hasCycle(unrelated)) return strengths.weak;
  if (countRounds(unrelated) > 1) return strengths.twoRounds;
  const isPossible = kind.isClass ? countRounds(messages) > 0 || (isAsync && hasCycle(messages)) : countRounds(unrelated) > 0;
  return isPossible ? strengths.possible : strengths.none;
}

/** A harness or its simulator makes the nodes in one call, directly or through a method such as `addNode`. A parser makes its objects one by one. */
function areSiblings(first: Candidate, second: Candidate, births: Births): boolean {
  const [a, b] = [births.get(first)?.cause, births.get(second)?.cause];
  return a?.candidate?.creator?.isClass !== true && (a === b || (a?.site === b?.site && a?.cause === b?.cause));
}

/** The nearest node in the chain of its creators. */
function creatorOf({ creator }: Candidate, names: readonly string[]): Candidate | undefined {
  return creator && (nodeOf(creator, names) ?? creatorOf(creator, names));
}

/**
 * If the instances of one name have made all the nodes of `part`, only one of the two can be the cluster. The makers are its owners if
 * they talk themselves or through these nodes, and a single one that does not is its simulator.
 */
function roleOf({ names, kind, strength }: Rated, part: Rated, births: Births): 'owner' | 'simulator' | undefined {
  if (names.length > 1 || part.names.includes(kind.name)) return undefined;
  const makers = new Map(nodesOf(part.messages).map((node) => [node, findMaker(node, names, births.get(node))]));
  if (makers.size === 0 || [...makers.values()].includes(undefined)) return undefined;
  if (strength >= part.strength || part.messages.some(({ from, to }) => makers.get(from) !== makers.get(to)))
    return standingOf(kind) >= standingOf(part.kind) ? 'owner' : undefined;
  return new Set(makers.values()).size === 1 && part.strength === strengths.mutual && part.kind.packageFolder === ''
    ? 'simulator'
    : undefined;
}

/** A class of the user stays the node, although a function or a package constructs it. */
function standingOf({ packageFolder, isClass }: Candidate): number {
  return packageFolder !== '' ? 0 : isClass ? 2 : 1;
}

/** The node whose code was running when the candidate was created. */
function findMaker(candidate: Candidate, names: readonly string[], birth: Visit | undefined): Candidate | undefined {
  let maker = nodeOf(candidate, names) ?? nodeOf(candidate.creator, names);
  for (let at = birth; maker === undefined && at !== undefined; at = at.isLater ? undefined : at.cause) maker = nodeOf(at.candidate, names);
  return maker;
}

/** A package is included if it has the class of a node, or a function at which a message arrives. */
function choiceOf({ names, kind, messages }: Group): NodeChoice {
  const folders = new Set([kind.packageFolder, ...messages.flatMap(({ to, visit }) => [to.packageFolder, visit.packageFolder])]);
  return { instances: names, include: [...folders].filter((folder) => folder !== '') };
}
