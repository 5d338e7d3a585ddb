// Ranks the classes and factories of a survey by the traffic between their instances.

import { canChoose } from '../../model/contract/chosenFields.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Candidate, NodeChoice, Visit } from '../../model/trace/survey.ts';
import { findTraffic, hasCycle, type Message, nodeOf, type Traffic } from './traffic.ts';

export interface Ranking {
  /** Undefined if the program has no cluster. */
  readonly chosen: NodeChoice | undefined;
  /** The next best choices. Without a cluster, they have only calls such as any program makes. */
  readonly runnersUp: readonly NodeChoice[];
}

interface Group extends Traffic {
  readonly names: readonly string[];
}

const strengths = { none: 0, ordinaryCalls: 1, oneWay: 2, mutual: 3 } as const;
/** Of the busiest names, so many are tried alone, and so many of the user's in groups. */
const maxSingles = 60;
const maxGrouped = 10;
const maxMeasured = 250;
const maxRunnersUp = 2;

/** A node contains its parts, so among equally strong choices the one that runs the most code wins. */
export function chooseNodes(visits: readonly Visit[]): Ranking {
  const ranked = findGroups(visits)
    .map((group) => ({ ...group, strength: strengthOf(group), isClass: nodesOf(group.messages).every(({ isClass }) => isClass) }))
    .filter(({ strength }) => strength > strengths.none)
    .filter((group, _, all) => !all.some((inner) => inner.strength === strengths.mutual && isContainer(group, inner)))
    .sort(
      (a, b) =>
        b.strength - a.strength ||
        Number(hasPeers(b)) - Number(hasPeers(a)) ||
        b.functions - a.functions ||
        Number(b.isClass) - Number(a.isClass),
    );
  const isCluster = (ranked[0]?.strength ?? 0) > strengths.ordinaryCalls;
  const choices = ranked.filter(({ strength }) => !isCluster || strength > strengths.ordinaryCalls).map(choiceOf);
  return { chosen: isCluster ? choices.shift() : undefined, runnersUp: choices.slice(0, maxRunnersUp) };
}

/** Whether the only instance of one of its names has a whole cluster as its parts, as a simulator does. */
function isContainer({ names, messages }: Group, inner: Group): boolean {
  const nodes = nodesOf(messages);
  const isWithin = (node: Candidate): boolean =>
    isMost(inner.messages, ({ from, to }) => nodeOf(from, names) === node && nodeOf(to, names) === node);
  return names.map((name) => nodes.filter((node) => node.name === name)).some((own) => own.length === 1 && isWithin(own[0]!));
}

/** Each name alone, and together with those that it talks to as an equal, as a proposer does with acceptors. */
function findGroups(visits: readonly Visit[]): readonly Group[] {
  const measured = new Map<string, Group>();
  const measure = (names: readonly string[]): Group => entryOf(measured, names.join(), () => ({ names, ...findTraffic(visits, names) }));
  const busiest = findBusiest(visits);
  const own = busiest.filter(({ packageFolder }) => packageFolder === '').slice(0, maxGrouped);
  const groups = new Set([...busiest.slice(0, maxSingles), ...own].map(({ name }) => measure([name])));
  // The loop also visits the groups that it adds.
  for (const group of groups)
    for (const { name } of own.some(({ name }) => name === group.names[0]) ? own : []) {
      if (group.names.includes(name) || measured.size >= maxMeasured) continue;
      const larger = measure([...group.names, name].sort());
      if (larger.names.every((each) => isParty(each, larger))) groups.add(larger);
    }
  return [...groups];
}

/** One candidate for each name that `--instances` accepts. */
function findBusiest(visits: readonly Visit[]): readonly Candidate[] {
  const counts = new Map<string, { readonly candidate: Candidate; visits: number }>();
  for (const { candidate: entered, isBirth } of visits)
    for (let candidate = isBirth ? undefined : entered; candidate !== undefined; candidate = candidate.owner)
      entryOf(counts, candidate.name, () => ({ candidate: candidate!, visits: 0 })).visits++;
  const sorted = [...counts.values()].sort((a, b) => b.visits - a.visits);
  return sorted.map(({ candidate }) => candidate).filter(({ name }) => canChoose('instances', [name]));
}

/** Whether the instances with this name are nodes beside the others, and no transport, part, driver or passive object. */
function isParty(name: string, { names, messages }: Group): boolean {
  const sent = messages.filter(({ from, to }) => from.name === name && to.name !== name);
  const got = messages.filter(({ from, to }) => from.name !== name && to.name === name);
  const nodes = nodesOf(messages);
  const own = nodes.filter((node) => node.name === name);
  const isPart = own.some(({ creator }) => {
    const maker = nodeOf(creator, names);
    return maker?.name !== name && nodes.some((node) => node !== maker && node.name === maker?.name);
  });
  const isAlike = nodes.every(({ isClass }) => isClass === nodes[0]!.isClass);
  const partners = new Set([...sent.map(({ to }) => to), ...got.map(({ from }) => from)]);
  const isPaired = nodes.length > 2 && partners.size === own.length && countPairs(messages, name) === own.length;
  if (partners.size === 0 || isTransport(sent) || isPart || !isAlike || isPaired) return false;
  if (messages.every(({ from, to }) => from.name === name || to.name === name)) return true;
  if (sent.length === 0) return isMost(got, ({ isLater, isOwn, visit }) => (isLater && isOwn) || (visit.isAsync && own.length > 1));
  return got.length > 0 && !(own.length === 1 && [...partners].some(({ creator }) => nodeOf(creator, names) === own[0]));
}

/** Calls without content, such as those of a clock, count only if there are no others. */
function isTransport(sent: readonly Message[]): boolean {
  const withContent = sent.filter(({ visit }) => visit.hasContent);
  return isMost(withContent.length > 0 ? withContent : sent, ({ isPassedOn }) => isPassedOn);
}

function isMost(messages: readonly Message[], test: (message: Message) => boolean): boolean {
  return 2 * messages.filter(test).length > messages.length;
}

/** The pairs of nodes that exchange messages, and of which one has this name. */
function countPairs(messages: readonly Message[], name: string): number {
  const partners = new Map<Candidate, Set<Candidate>>();
  for (const { from, to } of messages) {
    if (from.name === name) entryOf(partners, from, () => new Set()).add(to);
    if (to.name === name) entryOf(partners, to, () => new Set()).add(from);
  }
  return [...partners.values()].reduce((sum, { size }) => sum + size, 0);
}

function strengthOf(group: Group): number {
  const { names, messages, ports } = group;
  const [nodes, served] = [nodesOf(messages), [...ports.keys()]];
  const servers = new Set(ports.values()).size;
  if (servers > 1 && served.length <= 2 * servers && served.every(({ packageFolder }) => packageFolder === '')) return strengths.mutual;
  const areClasses = nodes.every(({ isClass }) => isClass);
  const unrelated = messages.filter(({ from, to }) => nodeOf(to.creator, names) !== from && nodeOf(from.creator, names) !== to);
  const isAsync = messages.some(({ isLater, visit }) => isLater || visit.isAsync);
  if (hasCycle(areClasses && isAsync ? messages : unrelated) && (isAsync || names.length === 1)) return strengths.mutual;
  if (!hasPeers(group) || !areClasses || nodes.some(({ packageFolder, isStream }) => packageFolder !== '' || isStream))
    return strengths.none;
  const isRepeated = unrelated.length >= 2 * new Set(unrelated.map(({ to }) => to)).size;
  if (unrelated.length > 0 && (names.length === 1 || (isAsync && isRepeated))) return strengths.oneWay;
  return names.length === 1 ? strengths.none : strengths.ordinaryCalls;
}

/** Whether one of its names has several nodes. */
function hasPeers({ names, messages, ports }: Group): boolean {
  return Math.max(nodesOf(messages).length, ports.size) > names.length;
}

function nodesOf(messages: readonly Message[]): readonly Candidate[] {
  return [...new Set(messages.flatMap(({ from, to }) => [from, to]))];
}

/** A package is included if it has the class of a node, or a function at which a message arrives. */
function choiceOf({ names, messages }: Group): NodeChoice {
  const folders = new Set(messages.flatMap(({ to, visit }) => [to.packageFolder, visit.packageFolder]));
  return { instances: names, include: [...folders].filter((folder) => folder !== '') };
}
