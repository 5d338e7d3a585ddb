// The enumerations of kinds for lanes, tasks, events, waits, messages and marks.
// The index of a name is its code in tables and files, so only append to these lists. A new name requires a new format version.

import { markTraits } from './kinds/markKinds.ts';
import { spanTraits } from './kinds/spanKinds.ts';
import { type TaskRole, taskTraits } from './kinds/taskKinds.ts';
import { transportTraits } from './kinds/transports.ts';

export const laneKinds = ['machine', 'process', 'thread', 'taskGroup', 'system', 'activity'] as const;
export type LaneKind = (typeof laneKinds)[number];

export type TaskKind = keyof typeof taskTraits;
export const taskKinds: readonly TaskKind[] = namesOf(taskTraits);

export const outcomes = ['pending', 'fulfilled', 'rejected', 'finished', 'cancelled', 'unknown'] as const;
/**
 * `finished` is for tasks without a promise to settle: callbacks and root tasks. `unknown`: the task was pending when its thread changed to
 * level `watch`, which does not record its end. Its time ends there.
 */
export type Outcome = (typeof outcomes)[number];

export const eventKinds = [
  'start', // the first event of a thread, caused by a spawn
  'exit', // the last event of a thread
  'spawn', // this thread created a thread or process
  'join', // this thread was notified that a child thread or process ended
  'create', // a task was created
  'block', // a task suspended
  'wake', // a task resumed, or started
  'settle', // a task ended: its promise settled, or its callback returned
  'send',
  'receive',
  'mark',
  'abort', // an AbortController or AbortSignal.timeout aborted: the cause of promises that its listeners settle
  'acquire', // a Web Lock was granted; if the request had to wait, its cause is the release
  'release',
] as const;
export type EventKind = (typeof eventKinds)[number];

export const waitReasons = [
  'await', // a promise, or what a synchronous generator has yielded to its driver
  'for await', // the next value of an async iterable
  'yield', // an async generator waits until its caller requests the next value, or a generator at a bare `yield` for its turn
  'start', // a new task has not run yet: the delay of a timer, an I/O operation, a queued reaction
  'next', // an interval or socket waits for its next callback
  'Atomics.wait', // the thread sleeps, with all tasks on its stack
  'debugger', // a debugger holds the thread, with all tasks on its stack
] as const;
export type WaitReason = (typeof waitReasons)[number];

export type Transport = keyof typeof transportTraits;
export const transports: readonly Transport[] = namesOf(transportTraits);

export const unmatchedReasons = [
  'none', // the message is matched
  'inFlight', // the run ended before the message was received
  'peerNotTraced',
  'closed', // the receiving endpoint was closed or had no listener
  'ambiguous', // several senders or receivers are possible
  'lost', // the records of the other side are missing
] as const;
export type UnmatchedReason = (typeof unmatchedReasons)[number];

export type MarkKind = keyof typeof markTraits;
export const markKinds: readonly MarkKind[] = namesOf(markTraits);

export type SpanKind = keyof typeof spanTraits;
export const spanKinds: readonly SpanKind[] = namesOf(spanTraits);

export const activityOutcomes = [
  'unknown', // its end may be in a gap, or the span is not an activity
  'unfinished', // it is still in progress, or its thread ended first
  'succeeded',
  'failed',
  'skipped',
  'retried', // it failed, and another attempt follows
] as const;
export type ActivityOutcome = (typeof activityOutcomes)[number];

/** Why records are not in a trace. */
export const gapReasons = [
  'expired', // deleted because of the time or size limit
  'paused', // recording was paused
  'rate', // more records per second than the rate limit allows
  'lost', // writing the records failed
  'notLoaded', // the trace is an excerpt of the run
  'diskFull', // the disk or the user's quota was full, or the run had taken its share of the free space
  'noNewFile', // the thread's file had its maximum size, and no new one could be created
  'stackOverflow', // the program's stack overflowed while the tracer was recording
] as const;
export type GapReason = (typeof gapReasons)[number];

export const httpMarks = ['requestSent', 'requestReceived', 'responseSent', 'responseReceived'] as const;
export type HttpMark = (typeof httpMarks)[number];

export const wakeResults = ['ok', 'timed-out', 'not-equal'] as const;
/** The return value of `Atomics.wait`. */
export type WakeResult = (typeof wakeResults)[number];

export const aggregateModes = ['all', 'allSettled', 'any', 'race'] as const;
/**
 * The `Promise` function that combines several promises. `all` and `allSettled` wait for all members; `any` and `race` for the deciding
 * one.
 */
export type AggregateMode = (typeof aggregateModes)[number];

export const counterKinds = [
  'running', // fraction of time that an OS thread ran on a CPU; for a process or machine, the number of CPUs in use
  'runnable', // like `running`, for the time in which a thread was ready but had no CPU; for a machine, its steal time
  'memory', // resident set size of a process in bytes
  'heap', // used JavaScript heap of a thread in bytes
  'eventLoop', // event loop utilization of a thread: fraction of time that the loop was not idle
  'eventLoopDelay', // longest time in nanoseconds that a callback in the sample's interval was ready before its thread ran it
  'poolBusy', // pending requests in the libuv thread pool, up to its number of threads
  'poolQueued', // pending requests beyond the number of threads
] as const;
/** What a counter measures. Samples of `running`, `runnable` and `eventLoop` are means over their interval. */
export type CounterKind = (typeof counterKinds)[number];

/** Returns the name for a code in a trace, which can be unknown if the trace is damaged or was written by a newer release. */
export function nameOf<Name extends string>(list: readonly Name[], code: number): Name | 'unknown' {
  return list[code] ?? 'unknown';
}

/** Returns the code of a name in one of the lists above. */
export function codeOf<Name extends string>(list: readonly Name[], name: Name): number {
  return list.indexOf(name);
}

/** Returns the codes of the task kinds with a role. */
export function taskCodesOf(role: TaskRole): ReadonlySet<number> {
  return new Set(taskKinds.flatMap((kind, code) => (taskTraits[kind].role === role ? [code] : [])));
}

/** @param code - index in {@link markKinds} */
export function isAlarm(code: number): boolean {
  const kind = markKinds[code];
  return kind !== undefined && markTraits[kind].isAlarm;
}

function namesOf<Name extends string>(table: Readonly<Record<Name, unknown>>): readonly Name[] {
  return Object.keys(table) as Name[];
}
