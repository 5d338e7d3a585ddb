// Explains why one event happened before another: by a chain of causes, or only by the order in which threads ran their callbacks.

import type { EventIndex } from '../../model/trace/indexes.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { blocksOf, type Point, pointOfEvent, threadOfSlice } from '../blocks/blocks.ts';
import type { ClockIndex } from '../clocks/clocks.ts';
import { edgesUpTo } from '../clocks/crossThreadEdges.ts';
import { threadHas, traceHas } from '../coverage.ts';
import { partWithContacts } from '../runContacts.ts';
import { type Hop, hopsInto } from './hops.ts';
import { arrivalStep, type ChainStep } from './step.ts';
import { StepCollector } from './stepCollector.ts';

export interface Connection {
  /**
   * `synchronous`: both are in one block. `causal`: each hop is a recorded cause. `scheduled`: there is no such chain. `undecided`: the
   * search for one reached its limit. For the last two, the steps are the edges between threads.
   */
  readonly kind: 'synchronous' | 'causal' | 'scheduled' | 'undecided';
  /** The earliest first. */
  readonly steps: readonly ChainStep[];
}

/** A path that leads forward in time from `hop`. */
interface Path {
  readonly hop: Hop;
  readonly rest: Path | null;
}

const maxHops = 50_000;

/** Requires that `first` happened before `second`. */
export function findConnection(clocks: ClockIndex, first: EventIndex, second: EventIndex): Connection {
  const { trace } = clocks;
  const [from, to] = [pointOfEvent(trace, first), pointOfEvent(trace, second)];
  // An event outside of all blocks has the end of the previous one as its point.
  if (from !== null && from.block === to?.block)
    return { kind: to.atNs === trace.events.timeNs.at(second) ? 'synchronous' : 'undecided', steps: [] };
  const path = from === null || to === null ? 'undecided' : searchPath(trace, from, to, ({ isPresumed }) => !isPresumed);
  if (typeof path === 'string') {
    const isKnown = path === 'scheduled' && hasWholeLives(trace, from!, to!);
    return { kind: isKnown ? 'scheduled' : 'undecided', steps: edgesBetween(clocks, first, second) };
  }
  const hops: Hop[] = [];
  for (let at: Path | null = path; at !== null; at = at.rest) hops.push(at.hop);
  const collector = new StepCollector(trace);
  for (let at = hops.length - 1; at >= 0; at--) {
    collector.enter(hops[at + 1] ?? to, hops[at].to.atNs);
    collector.follow(hops[at]);
  }
  return { kind: 'causal', steps: collector.steps.reverse() };
}

/**
 * Whether a chain of causes can lead from one point to a later one. Presumed causes count, because the chains through libraries and sockets
 * have links without a record. A thread that was killed afterwards still has all the records that this needs.
 */
export function orderOfPoints(trace: Trace, from: Point, to: Point): 'ordered' | 'unordered' | 'undecided' {
  const fromThread = threadOfSlice(trace, from.block);
  const toThread = threadOfSlice(trace, to.block);
  if (from.block === to.block) return 'ordered';
  // An untraced shell can have started one program after the other.
  if (trace.threads[fromThread].endNs < trace.threads[toThread].startNs) return 'ordered';
  if (!threadHas(trace, fromThread, 'all records') || !threadHas(trace, toThread, 'all records')) return 'undecided';
  const path = searchPath(trace, from, to, (hop) => !isEarlierRead(trace, hop));
  if (typeof path !== 'string') return 'ordered';
  const isKnown = path === 'scheduled' && traceHas(partWithContacts(trace, [fromThread, toThread]), 'all records');
  return isKnown ? 'unordered' : 'undecided';
}

/** Unrelated calls share the socket to a database, so one of its callbacks does not cause the next. */
function isEarlierRead(trace: Trace, { isPresumed, block, to }: Hop): boolean {
  const { task, previous } = trace.slices;
  return isPresumed && previous[to.block] === block && resourceOf(trace, task[block]) === 'tcp socket';
}

function hasWholeLives(trace: Trace, from: Point, to: Point): boolean {
  const part = partWithContacts(trace, [threadOfSlice(trace, from.block), threadOfSlice(trace, to.block)]);
  return traceHas(part, 'level full') && traceHas(part, 'whole life');
}

/** Depth first, back from `to`, and the latest hop first: if the chain of causes of `to` passes `from`, that is the path. */
function searchPath(trace: Trace, from: Point, to: Point, isCause: (hop: Hop) => boolean): Path | null | 'scheduled' | 'undecided' {
  const { slices, header } = trace;
  const reachedNs = new Map<number, number>();
  const stack: Path[] = [];
  let work = 0;
  let fromStart: Path | null | undefined;
  const expand = (point: Point, rest: Path | null): void => {
    if (fromStart === undefined && startsThreadOf(trace, from, point)) fromStart = rest;
    const hops = hopsInto(trace, point);
    work += hops.length;
    for (const hop of hops.toReversed()) if (isCause(hop) && hop.to.atNs <= point.atNs) stack.push({ hop, rest });
  };
  expand(to, null);
  for (let path = stack.pop(); path !== undefined; path = stack.pop()) {
    const { hop } = path;
    // A block runs to its end before the next one of its thread starts.
    const atNs = threadOfSlice(trace, hop.block) === threadOfSlice(trace, hop.to.block) ? slices.endNs.at(hop.block) : hop.atNs;
    if (hop.block === from.block && atNs >= from.atNs) return path;
    if (work > maxHops) return 'undecided';
    if (atNs + header.clockErrorNs < from.atNs || atNs <= (reachedNs.get(hop.block) ?? -1)) continue;
    reachedNs.set(hop.block, atNs);
    expand({ block: hop.block, atNs }, path);
  }
  return fromStart === undefined ? 'scheduled' : fromStart;
}

/** The top-level code of a thread runs before all its callbacks, even those whose creation was not recorded. */
function startsThreadOf(trace: Trace, { block }: Point, other: Point): boolean {
  const isFirst = block !== other.block && block === blocksOf(trace)[threadOfSlice(trace, other.block)][0];
  return isFirst && taskKinds[trace.tasks.kind[trace.slices.task[block]]] === 'root';
}

/** A path with the fewest edges between threads. O(edges in the past of `second`). */
function edgesBetween({ trace, edges }: ClockIndex, first: EventIndex, second: EventIndex): readonly ChainStep[] {
  const expanded = edges.first.slice(0, -1);
  const queue = [{ event: second, edge: -1, next: -1 }];
  for (const [at, { event }] of queue.entries()) {
    const thread = threadOfEvent(trace, event);
    if (thread === threadOfEvent(trace, first) && event >= first) {
      const steps: ChainStep[] = [];
      for (let node = queue[at]; node.edge >= 0; node = queue[node.next]) steps.push(arrivalStep(trace, edges.into[node.edge]));
      return steps;
    }
    for (const end = edgesUpTo(edges, thread, event); expanded[thread] < end; expanded[thread]++)
      queue.push({ event: edges.from[expanded[thread]], edge: expanded[thread], next: at });
  }
  return [];
}
