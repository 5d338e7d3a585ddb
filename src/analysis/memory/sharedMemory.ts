// Sorts the steps on shared memory by process, and finds out which buffers of its threads are the same memory.

import { eventCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { MemoryDoubt } from '../../model/kinds/memorySteps.ts';
import type { EventIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export type MemoryOperation = Observation<'memoryStep'>;

export interface ProcessMemory {
  /** All threads of the process. */
  readonly threads: readonly ThreadIndex[];
  /** In the order of their tickets. */
  readonly steps: readonly MemoryOperation[];
  /** By ticket. */
  readonly ranges: ReadonlyMap<number, readonly Observation<'memoryRange'>[]>;
  readonly doubts: ReadonlySet<MemoryDoubt>;
  /** The step that has created the buffer of a step; undefined if that is unknown. */
  originOf(step: MemoryOperation): MemoryOperation | undefined;
}

/** Only processes with several threads. O(observations + steps × log steps). */
export const sharedMemoryOf: (trace: Trace) => readonly ProcessMemory[] = oncePerTrace((trace) => {
  const mainThreads = trace.threads.map((_, thread) => mainThreadOf(trace, thread));
  const threadsByMain = Map.groupBy(trace.threads.keys(), (thread) => mainThreads[thread]);
  const all = observationsOf(trace, 'memoryStep', 'memoryRange', 'memoryDoubt');
  return Array.from(Map.groupBy(all, ({ task }) => mainThreads[trace.tasks.thread[task]])).flatMap(([main, own]) => {
    const threads = threadsByMain.get(main)!;
    const steps = own.filter((each) => each.kind === 'memoryStep').sort((a, b) => a.ticket - b.ticket);
    const ranges = own.filter((each) => each.kind === 'memoryRange');
    const doubts = new Set(own.filter((each) => each.kind === 'memoryDoubt').map(({ reason }) => reason));
    if (threads.length < 2) return [];
    return { threads, steps, doubts, ranges: Map.groupBy(ranges, ({ ticket }) => ticket), originOf: findOrigins(trace, steps) };
  });
});

function mainThreadOf({ threads }: Trace, thread: ThreadIndex): ThreadIndex {
  let at = thread;
  while (threads[threads[at].creator]?.threadId < threads[at].threadId) at = threads[at].creator;
  return at;
}

/** A value and its clone have their buffers in the same order. A buffer that came another way is known only if its size is unique. */
function findOrigins(trace: Trace, steps: readonly MemoryOperation[]): ProcessMemory['originOf'] {
  const keyOf = ({ task, buffer }: MemoryOperation): number => buffer * trace.threads.length + trace.tasks.thread[task];
  const only = (...kinds: readonly MemoryOperation['step'][]): readonly MemoryOperation[] =>
    steps.filter(({ step }) => kinds.includes(step));
  const senders = new Map(only('sent', 'given').map((step) => [passageOf(trace, step), step]));
  const sources = new Map(only('received', 'inherited').map((step) => [keyOf(step), senders.get(passageOf(trace, step))]));
  const bySize = Map.groupBy(only('created'), ({ bytes }) => bytes);
  const origins = new Map<number, MemoryOperation | undefined>();
  for (const step of only('created', 'found')) {
    const [source, alike] = [sources.get(keyOf(step)), bySize.get(step.bytes)];
    const passed = step.step === 'created' ? step : source && origins.get(keyOf(source));
    origins.set(keyOf(step), passed?.bytes === step.bytes ? passed : alike?.length === 1 ? alike[0] : undefined);
  }
  return (step) => origins.get(keyOf(step));
}

/** Equal for the steps with which one buffer leaves a thread and enters another. */
function passageOf(trace: Trace, { step, event, offset, subject, task, ticket }: MemoryOperation): string {
  const { events, threads, tasks } = trace;
  if (step === 'given') return `worker ${subject} ${offset}`;
  if (step === 'inherited') return `worker ${threads[tasks.thread[task]].threadId} ${offset}`;
  const send = step === 'sent' ? eventBeside(trace, event, 1) : events.cause[eventBeside(trace, event, -1)];
  return events.kind[send] === eventCode.send ? `message ${send} ${offset}` : `unknown ${ticket}`;
}

/** A message has at most 200 buffers, with two steps each. */
const maxEventsBetween = 500;

function eventBeside(trace: Trace, event: EventIndex, direction: 1 | -1): EventIndex {
  const kind = direction === 1 ? eventCode.send : eventCode.receive;
  for (let at = event, count = 0; at >= 0 && count < maxEventsBetween; at = adjacentEvent(trace, at, direction), count++)
    if (trace.events.kind[at] === kind) return at;
  return -1;
}
