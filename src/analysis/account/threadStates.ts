// The account of time: in which state a thread was. Everything that says where time went reads it.
//
// The records say exactly when a thread was busy, which is in a callback. The samples of the operating system say for intervals of about
// 50 ms how long it ran and how long it waited for a CPU. So within such an interval, only the shares of these states are known:
//
//     records   ████████████████········      busy 32 ms, free 16 ms
//     samples   ran 10 ms, waited 14 ms
//     account   running 10 ms, cpuWait 14 ms, blocked 8 ms, idle 16 ms
//
// The last 8 ms are blocked only because every other reason was measured. If the host of a virtual machine took that much from the
// machine's CPUs, they are cpuWait. If only the CPU time is known, as outside Linux, all 22 ms are offCpu.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { nonzeroParts, type OffCpu } from '../../model/trace/offCpu.ts';
import { threadLife } from '../../model/trace/threadLife.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { BusyCursor, busyTimeUntil } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { atomicsTime } from './atomicsTime.ts';
import { type Period, periodsOf, type Sample } from './periods.ts';

/**
 * `blocked`: asleep in a synchronous call. `offCpu`: either `cpuWait` or `blocked`. `stopped`: by a signal, a debugger or the sleep of the
 * machine. `unknown`: in a gap of the recording.
 */
export const threadStates = ['running', 'cpuWait', 'blocked', 'offCpu', 'stopped', 'tracer', 'idle', 'unknown'] as const;
export type ThreadState = (typeof threadStates)[number];

/** `unsampled` is no state, but the part of the time without samples. There, busy time counts as running, and free time as idle. */
export type StateTimes = Record<ThreadState | 'unsampled', Nanoseconds>;

/** The fractions of the busy and of the free time of a sample. The rest of the first is running, and that of the second is idle. */
interface Shares {
  readonly busy: { readonly cpuWait: number; readonly blocked: number; readonly offCpu: number };
  readonly free: { readonly cpuWait: number; readonly running: number };
}

interface Entry {
  readonly period: Period;
  readonly shares: Shares;
  /** The sums of all earlier periods. */
  readonly before: Readonly<StateTimes>;
}

const noTimes: Readonly<StateTimes> = {
  running: 0,
  cpuWait: 0,
  blocked: 0,
  offCpu: 0,
  stopped: 0,
  tracer: 0,
  idle: 0,
  unknown: 0,
  unsampled: 0,
};
const unsampled: Shares = { busy: { cpuWait: 0, blocked: 0, offCpu: 0 }, free: { cpuWait: 0, running: 0 } };
/** Linux adds the time of a running thread only with a tick of its clock, and the sampler rounds its shares. */
const [kernelTickNs, rounding] = [10e6, 0.001];

/** The states add up to the part of the range in which the thread lived. O(slices + samples) once, then O(log slices). */
export function timeByState(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): StateTimes {
  return timesBetween(timesUntil(trace, thread, fromNs), timesUntil(trace, thread, toNs));
}

/** Steps start at the multiples of their length. */
type StepRange = TimeRange & { readonly stepNs: Nanoseconds };

/**
 * Like {@link timeByState}, for each step that overlaps both the range and the life of the thread. The steps [first, end) within which
 * nothing changes are visited at once, with the times of one of them. `times` is reused. O(visits + periods in the range).
 */
export function visitSteps(
  trace: Trace,
  thread: ThreadIndex,
  range: StepRange,
  visit: (first: number, end: number, times: StateTimes) => void,
): void {
  const [life, { stepNs }] = [threadLife(trace, thread), range];
  const [account, cursor, times] = [accountOf(trace, thread), new BusyCursor(trace, thread), { ...noTimes }];
  const hasAtomics = atomicsTime(trace, thread, 0, Infinity) > 0;
  const sleptIn = (fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds => (hasAtomics ? atomicsTime(trace, thread, fromNs, toNs) : 0);
  const first = Math.floor(Math.max(life.fromNs, range.fromNs) / stepNs);
  const count = Math.ceil(Math.min(life.toNs, range.toNs) / stepNs) - first;
  let at = countBefore(account.length, (each) => account[each].period.toNs <= first * stepNs);
  for (let step = 0, next = 1; step < count; step = next++) {
    const startNs = (first + step) * stepNs;
    const endNs = (first + next) * stepNs;
    let steadyNs = 0;
    clearTimes(times);
    for (; at < account.length; at++) {
      const { period } = account[at];
      if (period.toNs <= startNs) continue;
      const fromNs = Math.max(period.fromNs, startNs);
      const toNs = Math.min(period.toNs, endNs);
      const beforeNs = cursor.busyUntil(fromNs);
      if (fromNs === startNs) steadyNs = Math.min(period.toNs, cursor.nextChange(fromNs)) - fromNs;
      addTimes(times, account[at], toNs - fromNs, cursor.busyUntil(toNs) - beforeNs, sleptIn(fromNs, toNs));
      if (period.toNs >= endNs) break;
    }
    const sleptNs = sleptIn(startNs, startNs + steadyNs);
    if (steadyNs > stepNs && (sleptNs === 0 || sleptNs === steadyNs)) next = Math.min(count, step + Math.floor(steadyNs / stepNs));
    visit(first + step, first + next, times);
  }
}

/** By step, from the first one that overlaps a range. `onCpu`: see {@link cpuTime}. */
type StepTimes = Readonly<Record<'onCpu' | 'blocked' | 'offCpu' | 'cpuWait', Float64Array>>;

/** The sums of {@link visitSteps} for several threads. */
export function timeBySteps(trace: Trace, threads: readonly ThreadIndex[], range: StepRange): StepTimes {
  const origin = Math.floor(range.fromNs / range.stepNs);
  const count = Math.ceil(range.toNs / range.stepNs) - origin;
  const [onCpu, blocked, offCpu, cpuWait] = Array.from({ length: 4 }, () => new Float64Array(count));
  for (const thread of threads)
    visitSteps(trace, thread, range, (first, end, times) => {
      for (let at = first - origin; at < end - origin; at++) {
        onCpu[at] += cpuTime(times);
        blocked[at] += times.blocked;
        offCpu[at] += times.offCpu;
        cpuWait[at] += times.cpuWait;
      }
    });
  return { onCpu, blocked, offCpu, cpuWait };
}

/** `Object.assign` is too slow for each pixel of a tile. */
function clearTimes(times: StateTimes): void {
  times.running = times.cpuWait = times.blocked = times.offCpu = times.stopped = 0;
  times.tracer = times.idle = times.unknown = times.unsampled = 0;
}

/** The names are written out, because a loop over them is slow, and a critical path calls this for each step. */
function timesBetween(earlier: StateTimes, later: StateTimes): StateTimes {
  return {
    running: Math.max(0, later.running - earlier.running),
    cpuWait: Math.max(0, later.cpuWait - earlier.cpuWait),
    blocked: Math.max(0, later.blocked - earlier.blocked),
    offCpu: Math.max(0, later.offCpu - earlier.offCpu),
    stopped: Math.max(0, later.stopped - earlier.stopped),
    tracer: Math.max(0, later.tracer - earlier.tracer),
    idle: Math.max(0, later.idle - earlier.idle),
    unknown: Math.max(0, later.unknown - earlier.unknown),
    unsampled: later.unsampled - earlier.unsampled,
  };
}

/** The time on a CPU, as far as it was measured. */
export function cpuTime({ running, tracer }: StateTimes): Nanoseconds {
  return running + tracer;
}

/** The parts that a duration carries along to its text. */
export function offCpuParts({ cpuWait, blocked, offCpu }: StateTimes): OffCpu {
  return nonzeroParts(cpuWait, blocked, offCpu);
}

/** Whether the wait of a thread for a CPU was measured at any time. */
export function isCpuWaitMeasured(trace: Trace, thread: ThreadIndex): boolean {
  return accountOf(trace, thread).some(({ period }) => period.sample?.runnable !== undefined);
}

function accountOf(trace: Trace, thread: ThreadIndex): readonly Entry[] {
  return entryOf(accounts(trace), thread, () => createAccount(trace, thread));
}

const accounts = oncePerTrace(() => new Map<ThreadIndex, readonly Entry[]>());

function createAccount(trace: Trace, thread: ThreadIndex): readonly Entry[] {
  const periods = periodsOf(trace, thread);
  const bySample = Map.groupBy(periods, ({ sample }) => sample);
  const sharesBySample = new Map(Array.from(bySample, ([sample, own]) => [sample, sharesOf(trace, thread, sample, own)]));
  let sums = noTimes;
  return periods.map((period) => {
    const entry = { period, shares: sharesBySample.get(period.sample)!, before: sums };
    sums = timesWith(trace, thread, entry, period.toNs);
    return entry;
  });
}

/** Busy time in which the thread did not run was a wait for a CPU as far as one was measured. */
function sharesOf(trace: Trace, thread: ThreadIndex, sample: Sample | undefined, periods: readonly Period[]): Shares {
  if (sample === undefined) return unsampled;
  let [allNs, busyNs, freeNs] = [0, 0, 0];
  for (const period of periods) {
    const ns = period.toNs - period.fromNs;
    if (period.state !== 'unknown') allNs += ns;
    if (period.state === 'unknown' || period.state === 'stopped') continue;
    const recordedNs = busyTimeUntil(trace, thread, period.toNs) - period.busyBeforeNs;
    const ownBusyNs = busyPart(period, ns, recordedNs, atomicsTime(trace, thread, period.fromNs, period.toNs));
    busyNs += ownBusyNs;
    freeNs += ns - ownBusyNs;
  }
  const [ranNs, waitedNs] = [sample.running * allNs, (sample.runnable ?? 0) * allNs];
  const offCpuNs = Math.max(0, busyNs - ranNs);
  const busyWaitNs = Math.min(waitedNs, offCpuNs);
  const rest = explainRest(sample, offCpuNs - busyWaitNs, kernelTickNs + rounding * allNs);
  const freeWaitNs = Math.min(waitedNs - busyWaitNs, freeNs);
  const freeRanNs = Math.min(Math.max(0, ranNs - busyNs), freeNs - freeWaitNs);
  return {
    busy: {
      cpuWait: (busyWaitNs + rest.cpuWait) / (busyNs || 1),
      blocked: rest.blocked / (busyNs || 1),
      offCpu: rest.offCpu / (busyNs || 1),
    },
    free: { cpuWait: freeWaitNs / (freeNs || 1), running: freeRanNs / (freeNs || 1) },
  };
}

/** Divides the busy time in which a thread has neither run nor waited in the kernel's queue. `errorNs`: the accuracy of the sample. */
function explainRest({ runnable, maxStolenNs }: Sample, ns: Nanoseconds, errorNs: Nanoseconds): Pick<StateTimes, keyof Shares['busy']> {
  if (ns <= errorNs) return { cpuWait: 0, blocked: 0, offCpu: 0 };
  if (runnable === undefined) return { cpuWait: 0, blocked: 0, offCpu: ns };
  if (ns <= maxStolenNs + errorNs) return { cpuWait: ns, blocked: 0, offCpu: 0 };
  // The thread has certainly slept, so the host may have taken the time from another one.
  return { cpuWait: 0, blocked: ns - maxStolenNs, offCpu: maxStolenNs };
}

/** Of a time `ns` within a period, which has `recordedNs` in slices and `atomicsNs` in `Atomics.wait`. */
function busyPart({ state, unrecorded }: Period, ns: Nanoseconds, recordedNs: Nanoseconds, atomicsNs: Nanoseconds): Nanoseconds {
  return state === 'tracer' ? ns : recordedNs + unrecorded * (ns - recordedNs - atomicsNs);
}

function timesUntil(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): StateTimes {
  const account = accountOf(trace, thread);
  const entry = account[countBefore(account.length, (at) => account[at].period.fromNs < atNs) - 1];
  return entry === undefined ? noTimes : timesWith(trace, thread, entry, Math.min(atNs, entry.period.toNs));
}

/** The sums up to a time within the period of an entry. */
function timesWith(trace: Trace, thread: ThreadIndex, entry: Entry, atNs: Nanoseconds): StateTimes {
  const { fromNs, busyBeforeNs } = entry.period;
  const recordedNs = busyTimeUntil(trace, thread, atNs) - busyBeforeNs;
  return addTimes({ ...entry.before }, entry, atNs - fromNs, recordedNs, atomicsTime(trace, thread, fromNs, atNs));
}

/** Divides a time within the period of an entry, and adds its parts to `times`. See {@link busyPart}. */
function addTimes(
  times: StateTimes,
  { period, shares }: Entry,
  ns: Nanoseconds,
  recordedNs: Nanoseconds,
  sleptNs: Nanoseconds,
): StateTimes {
  const { busy, free } = shares;
  if (period.state === 'unknown' || period.state === 'stopped') {
    times[period.state] += ns;
    return times;
  }
  if (period.sample === undefined) times.unsampled += ns;
  const busyNs = busyPart(period, ns, recordedNs, sleptNs);
  const freeNs = ns - busyNs;
  times.cpuWait += busyNs * busy.cpuWait + freeNs * free.cpuWait;
  if (period.state === 'tracer') {
    times.tracer += busyNs * (1 - busy.cpuWait);
    return times;
  }
  const asleep = 1 - free.cpuWait - free.running;
  const atomicsNs = Math.min(freeNs, sleptNs);
  times.running += busyNs * (1 - busy.cpuWait - busy.blocked - busy.offCpu) + freeNs * free.running;
  times.offCpu += busyNs * busy.offCpu;
  times.blocked += busyNs * busy.blocked + atomicsNs * asleep;
  times.idle += (freeNs - atomicsNs) * asleep;
  return times;
}
