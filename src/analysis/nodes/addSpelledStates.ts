// Adds the states that the source spells to the graph of nodes: those that change, and that nodes have which talk to each other.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { maxNameLength } from '../../model/trace/nodes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import type { InstanceNodes } from './addInstances.ts';
import type { GraphDraft } from './graphDraft.ts';
import { pointCode } from './nodeGraph.ts';
import { type Owners, spelledStateOf } from './parseState.ts';
import { presumedPortsOf } from './presumedPorts.ts';

type Change = Observation<'spelledState'>;
/** By node: the other traced nodes with which it exchanges messages. */
type Partners = ReadonlyMap<number, ReadonlySet<number>>;

/** One object or variable that has a place, with its node. */
interface Holder {
  readonly node: number;
  readonly thread: ThreadIndex;
  readonly changes: readonly Change[];
}

/** A band has room for two. */
const maxPlaces = 2;

/** `nodeOf`: by thread. Does nothing if the user has chosen or published states, so a file of invariants never sees these. O(changes log events + messages). */
export function addSpelledStates(trace: Trace, draft: GraphDraft, nodeOf: Int32Array, inner: InstanceNodes): void {
  const all = observationsOf(trace, 'spelledState');
  const hasOwnStates = trace.threads.some(({ node }) => node?.annotations.some((each) => each.step === 'state' || each.id !== ''));
  if (all.length === 0 || hasOwnStates) return;

  const partners = findPartners(draft);
  const places = [...Map.groupBy(all, ({ owner, field }) => `${owner}.${field}`).values()]
    .filter((changes) => changes.every(({ step }) => step !== 'data'))
    .map((changes) => findHolders(trace, changes, nodeOf, inner).filter(({ node }) => partners.has(node)))
    .map((holders) => withoutLaunchers(trace, holders))
    .filter((holders) => isBand(holders) && haveTalked(holders, partners))
    .sort((a, b) => countNodes(b) - countNodes(a) || countTexts(b) - countTexts(a) || (fieldOf(a) < fieldOf(b) ? -1 : 1))
    .filter((place, at, sorted) => sorted.findIndex((other) => fieldOf(other) === fieldOf(place)) === at)
    .slice(0, maxPlaces);
  const owners = new Map(places.map((holders) => [fieldOf(holders), holders[0].changes[0].owner]));
  for (const holders of Map.groupBy(places.flat(), ({ node, thread }) => `${node} ${thread}`).values())
    addChanges(trace, draft, holders, owners);
}

const fieldOf = (holders: readonly Holder[]): string => holders[0].changes[0].field;
const countNodes = (holders: readonly Holder[]): number => new Set(holders.map(({ node }) => node)).size;
const countTexts = (holders: readonly Holder[]): number =>
  new Set(holders.flatMap(({ changes }) => changes.flatMap(({ text }) => text || []))).size;

function isBand(holders: readonly Holder[]): boolean {
  return holders.some(hasChanged) && countTexts(holders) > 1;
}

function hasChanged({ changes }: Holder): boolean {
  return new Set(changes.flatMap(({ step, text }) => (step === 'value' ? text : []))).size > 1;
}

/** A file that starts copies of itself has their variables too, and is no follower for that. */
function withoutLaunchers({ threads }: Trace, holders: readonly Holder[]): readonly Holder[] {
  const creators = new Set(holders.map(({ thread }) => threads[thread].creator));
  return holders.filter((holder) => !creators.has(holder.thread) || hasChanged(holder));
}

/** The copies of an ordinary server only answer their clients. */
function haveTalked(holders: readonly Holder[], partners: Partners): boolean {
  const nodes = new Set(holders.map(({ node }) => node));
  return [...nodes].some((node) => [...partners.get(node)!].some((partner) => nodes.has(partner)));
}

function findPartners(draft: GraphDraft): Partners {
  const { from, to, name } = draft.messages;
  const isTraced = (node: number): boolean => draft.nodes[node]?.threads.length > 0;
  const partners = new Map<number, Set<number>>();
  for (let message = 0; message < name.length; message++) {
    const sender = from.at(message);
    const receiver = to.at(message);
    if (sender === receiver || !isTraced(sender) || !isTraced(receiver) || draft.isAside(name.at(message))) continue;
    entryOf(partners, sender, () => new Set()).add(receiver);
    entryOf(partners, receiver, () => new Set()).add(sender);
  }
  return partners;
}

/** In a thread with several peers, a holder belongs to the only port whose work has changed it. A node with several holders has none. */
function findHolders(trace: Trace, all: readonly Change[], nodeOf: Int32Array, inner: InstanceNodes): readonly Holder[] {
  const { ports, portOfTask } = presumedPortsOf(trace);
  const holders = [...Map.groupBy(all, ({ task, holder }) => `${trace.tasks.thread[task]} ${holder}`).values()].map((changes) => {
    const thread = trace.tasks.thread[changes[0].task];
    if (!ports.has(thread)) return { node: nodeOf[thread], thread, changes };
    const own = new Set(changes.flatMap(({ task, source }) => (source !== 0 && portOfTask(task)) || []));
    return { node: own.size === 1 ? (inner[thread].get(`:${[...own][0]}`) ?? -1) : -1, thread, changes };
  });
  return [...Map.groupBy(holders, ({ node, thread }) => `${node} ${thread}`).values()].filter(({ length }) => length === 1).flat();
}

/** `holders`: of one node in one thread. Its state is unknown from the start of a gap, and once a place has changed too fast. */
function addChanges(trace: Trace, draft: GraphDraft, holders: readonly Holder[], owners: Owners): void {
  const fields = [...owners.keys()];
  const [{ node, thread }] = holders;
  const gaps = trace.threads[thread].gaps.map(({ fromNs }) => ({ timeNs: fromNs + 1, step: 'gap' }) as const);
  const texts = new Map<string, string>();
  const indexes = new Map<string, number>();
  let last = '';
  for (const change of [...holders.flatMap(({ changes }) => changes), ...gaps].sort((a, b) => a.timeNs - b.timeNs)) {
    if (change.step === 'gap') texts.clear();
    else if (change.step === 'value') texts.set(change.field, change.text);
    else texts.delete(change.field);
    const values = fields.filter((field) => texts.has(field)).map((field) => [shown(field), shown(texts.get(field)!) || null] as const);
    const key = values.join();
    if (key === last) continue;
    last = key;
    const source = change.step === 'gap' ? 0 : change.source;
    const create = (): number => draft.states.push(spelledStateOf(Object.fromEntries(values), source, owners)) - 1;
    const state = values.length === 0 ? -1 : entryOf(indexes, `${source} ${key}`, create);
    draft.addPoint(node, pointCode.state, lastEventAt(trace, thread, change.timeNs), change.timeNs, state);
  }
}

/** A trace is untrusted. */
const shown = (text: string): string => cleanText(text.slice(0, maxNameLength));

/** A change has no event of its own, so that the timeline and comparisons are the same with and without it. */
function lastEventAt({ threads, events }: Trace, thread: ThreadIndex, timeNs: number): EventIndex {
  const own = threads[thread];
  const count = countBefore(own.eventCount, (at) => events.timeNs.at(eventAt(own, at + 1)) <= timeNs);
  return eventAt(own, Math.max(1, count));
}
