// Lists the sets of classes or factories that can be the nodes of a survey, each with its traffic.

import { canChoose } from '../../model/contract/chosenFields.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Candidate, Visit } from '../../model/trace/survey.ts';
import { countRounds, findTraffic, isMost, type Message, nodeOf, nodesOf, type Traffic } from './traffic.ts';

export interface Group extends Traffic {
  readonly names: readonly string[];
  /** One of its instances. Only the user's classes, or only the user's factories, form a group of several names. */
  readonly kind: Candidate;
}

/** Of the busiest names, so many are tried alone, and so many of the user's in groups. */
const maxSingles = 60;
const maxGrouped = 10;
const maxMeasured = 250;

/** Each name alone, and together with those that it talks to as an equal, as a proposer does with acceptors. */
export function findGroups(visits: readonly Visit[]): readonly Group[] {
  const measured = new Map<string, Group>();
  const measure = (names: readonly string[], kind: Candidate): Group =>
    entryOf(measured, names.join(), () => ({ names, kind, ...findTraffic(visits, names) }));
  const busiest = findBusiest(visits);
  const own = busiest.filter(({ packageFolder }) => packageFolder === '').slice(0, maxGrouped);
  const groups = new Set([...busiest.slice(0, maxSingles), ...own].map((kind) => measure([kind.name], kind)));
  // The loop also visits the groups that it adds.
  for (const { names, kind } of groups)
    for (const { name, isClass } of own.includes(kind) ? own : []) {
      if (names.includes(name) || isClass !== kind.isClass || measured.size >= maxMeasured) continue;
      const larger = measure([...names, name].sort(), kind);
      if (larger.names.every((each) => isParty(each, larger))) groups.add(larger);
    }
  return [...groups];
}

/** One candidate for each name that `--instances` accepts. A class that can be called without `new` counts as a class. */
function findBusiest(visits: readonly Visit[]): readonly Candidate[] {
  const counts = new Map<string, { candidate: Candidate; visits: number }>();
  for (const { candidate: entered, isBirth } of visits)
    for (let candidate = isBirth ? undefined : entered; candidate !== undefined; candidate = candidate.owner) {
      const count = entryOf(counts, candidate.name, () => ({ candidate: candidate!, visits: 0 }));
      count.visits++;
      if (candidate.isClass) count.candidate = candidate;
    }
  const sorted = [...counts.values()].sort((a, b) => b.visits - a.visits);
  return sorted.map(({ candidate }) => candidate).filter(({ name }) => canChoose('instances', [name]));
}

/** Whether the instances with this name are nodes beside the others, and no transport, part, harness or passive object. */
function isParty(name: string, { names, messages, ports }: Group): boolean {
  if (names.every((each) => hasServer(each, ports))) return true;
  const sent = messages.filter(({ from, to }) => from.name === name && to.name !== name);
  const got = messages.filter(({ from, to }) => from.name !== name && to.name === name);
  const links = [...sent.map(({ from, to }) => [from, to] as const), ...got.map(({ from, to }) => [to, from] as const)];
  if (links.length === 0 || isTransport(sent, got, messages) || isPart(links, names, nodesOf(messages))) return false;
  if (messages.every(({ from, to }) => from.name === name || to.name === name)) return true;
  if (sent.length === 0) return isMost(got, ({ isLater, isOwn }) => isLater && isOwn);
  return got.length > 0;
}

export function hasServer(name: string, ports: Traffic['ports']): boolean {
  return [...ports.keys()].some((node) => node.name === name);
}

/** Whether each instance serves one of several others, or was created by one of several. `links`: an instance and its partner. */
function isPart(links: readonly (readonly [Candidate, Candidate])[], names: readonly string[], nodes: readonly Candidate[]): boolean {
  const partners = new Map(links);
  const isTied = links.every(([own, partner]) => partners.get(own) === partner) && new Set(partners.values()).size > 1;
  const isMade = ({ name, creator }: Candidate): boolean => {
    const maker = nodeOf(creator, names);
    return maker?.name !== name && nodes.some((node) => node !== maker && node.name === maker?.name);
  };
  return isTied || [...partners.keys()].some(isMade);
}

/** Whether it passes on what others have written: with its calls, or else through a queue, if it only calls them as a clock does. */
function isTransport(sent: readonly Message[], got: readonly Message[], all: readonly Message[]): boolean {
  if (sent.length === 0 || countRounds(sent) > 1) return false;
  const withContent = sent.filter(({ visit }) => visit.hasContent);
  if (withContent.length > 0) return isMost(withContent, ({ isPassedOn }) => isPassedOn);
  const queued = new Set(all.flatMap(({ call, visit }) => (call === undefined ? visit.origin : [])));
  return isMost(sent, ({ isPassedOn }) => isPassedOn) || isMost(got, ({ call, visit }) => call !== undefined && queued.has(visit.origin));
}
