// Happens-before between the steps on shared memory: the edges of the trace, and those of `Atomics` in the memory model of ECMAScript.
//
//     thread 0     1 data[0] = 7     2 Atomics.store(flag)
//     thread 1                                    ↘ 3 Atomics.load(flag)     4 data[0]
//
// The numbers are tickets. MemoryOperation 4 has the clock (2,3): the last ticket of each thread that precedes it. So it follows step 1.
// An atomic read follows the write whose value it has got, if both have the same bytes. An operation takes effect at some time between its
// ticket and `overlap` tickets later, so a read follows each write that was not certainly replaced when the read started.

import { eventCode, transportCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt, visitEvents } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type ClockIndex, clockOf } from '../clocks/clocks.ts';
import { edgesUpTo } from '../clocks/crossThreadEdges.ts';
import type { MemoryOperation, ProcessMemory } from './sharedMemory.ts';

export interface Ordered {
  readonly step: MemoryOperation;
  /** The position of its thread in `ProcessMemory.threads`, and in clocks. */
  readonly thread: number;
  /** Its own entry is not kept up to date, so that steps can share a clock. */
  clock: readonly number[];
  /** The last time at which something of unknown origin has arrived in its past. It may follow any step before that. */
  doubtNs: Nanoseconds;
}

interface Location {
  /** The last write of each thread. */
  readonly writes: Map<number, Ordered>;
  /** The latest ticket of a finished write. It has replaced those that had ended before. */
  replaced: number;
}

export function precedes(a: Ordered, b: Ordered): boolean {
  return b.clock[a.thread] >= a.step.ticket;
}

const endOf = ({ step }: Ordered): number => step.ticket + step.overlap;

function follow(later: Ordered, earlier: Ordered | undefined): void {
  if (earlier === undefined || earlier.thread === later.thread) return;
  const entryAt = (thread: number): number => (thread === earlier.thread ? earlier.step.ticket : earlier.clock[thread]);
  if (later.clock.some((own, thread) => own < entryAt(thread)))
    later.clock = later.clock.map((own, thread) => Math.max(own, entryAt(thread)));
  later.doubtNs = Math.max(later.doubtNs, earlier.doubtNs);
}

/** `steps`: the first ones of the process, without a gap. Leaves out those that have not ended by the last. O(steps × threads²). */
export function orderSteps(
  clocks: ClockIndex,
  { threads, originOf }: ProcessMemory,
  steps: readonly MemoryOperation[],
): readonly Ordered[] {
  const start = createStarts(clocks, threads);
  const locations = new Map<string, Location>();
  const endings = new Map<number, (() => void)[]>();
  const ended: Ordered[] = [];
  for (const step of steps) {
    const own = start(step);
    if (step.step.includes('atomic')) {
      const location = entryOf(locations, `${originOf(step)?.ticket} ${step.offset} ${step.bytes}`, () => ({
        writes: new Map(),
        replaced: 0,
      }));
      const replaced = step.step === 'earlier atomic read' ? 0 : location.replaced;
      const isWrite = !step.step.endsWith('read');
      if (isWrite) location.writes.set(own.thread, own);
      entryOf(endings, endOf(own), () => []).push(() => {
        if (step.step !== 'atomic write') for (const write of location.writes.values()) if (endOf(write) >= replaced) follow(own, write);
        if (isWrite) location.replaced = Math.max(location.replaced, step.ticket);
        ended.push(own);
      });
    } else ended.push(own);
    for (const end of endings.get(step.ticket) ?? []) end();
    endings.delete(step.ticket);
  }
  return ended;
}

/** The function gives a step what its thread knows from its earlier steps, and through the edges of the trace. */
function createStarts(clocks: ClockIndex, threads: readonly ThreadIndex[]): (step: MemoryOperation) => Ordered {
  const { trace, edges } = clocks;
  const { events } = trace;
  const hasUnknownOrigin = findUnknownOrigins(trace);
  const states = threads.map((thread) => {
    const unmatched: number[] = [];
    visitEvents(trace.threads[thread], (event) => {
      if (hasUnknownOrigin(event)) unmatched.push(event);
    });
    return { steps: [] as Ordered[], edges: -1, unmatched };
  });
  const followThread = (own: Ordered, thread: number, lastEvent: number): void => {
    const { steps, unmatched } = states[thread];
    const arrival = unmatched[countBefore(unmatched.length, (at) => unmatched[at] <= lastEvent) - 1];
    if (arrival !== undefined) own.doubtNs = Math.max(own.doubtNs, events.timeNs.at(arrival));
    if (thread !== own.thread) follow(own, steps[countBefore(steps.length, (at) => steps[at].step.event <= lastEvent) - 1]);
  };
  return (step) => {
    const thread = threads.indexOf(trace.tasks.thread[step.task]);
    const state = states[thread];
    const { clock, doubtNs } = state.steps.at(-1) ?? { clock: threads.map(() => 0), doubtNs: -1 };
    const own = { step, thread, clock, doubtNs: step.step === 'unknown order' ? step.timeNs : doubtNs };
    const edgeCount = edgesUpTo(edges, threads[thread], step.event);
    if (edgeCount === state.edges) followThread(own, thread, step.event);
    else {
      const past = clockOf(clocks, step.event);
      for (const [at, other] of threads.entries()) followThread(own, at, eventAt(trace.threads[other], past[other]));
    }
    state.edges = edgeCount;
    state.steps.push(own);
    return own;
  };
}

/** The arrival of a worker's `transferList` has no cause either. It belongs to no message, and the start of the worker orders it. */
function findUnknownOrigins({ events, messages }: Trace): (event: EventIndex) => boolean {
  const ofMessages = new Set<EventIndex>();
  for (let row = 0; row < messages.count; row++) if (events.cause[messages.receive[row]] < 0) ofMessages.add(messages.receive[row]);
  return (event) => {
    if (events.cause[event] >= 0) return false;
    if (events.kind[event] !== eventCode.receive) return events.kind[event] === eventCode.join;
    return events.detail[event] !== transportCode.worker || ofMessages.has(event);
  };
}
