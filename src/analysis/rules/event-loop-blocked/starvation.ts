// Finds the loop that keeps a thread busy with microtasks or ticks, so that its timers and I/O never get a turn.

import { functionCodes, spanCode, taskCode, timerCodes } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { programThreadsOf } from '../../../model/trace/runs.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { isUserSource } from '../../../model/userCode.ts';
import { blocksOf } from '../../blocks/blocks.ts';
import { threadHas } from '../../coverage.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { thresholds } from './thresholds.ts';

interface Rounds {
  count: number;
  lastNs: Nanoseconds;
  /** Of its last round. */
  task: TaskIndex;
  /** In how many of them the task was the same as in the one before. */
  repeats: number;
}

interface EarlyWaits {
  readonly count: number;
  readonly first: WaitIndex;
  readonly last: WaitIndex;
}

const maxTimers = 3;

/**
 * Changes the finding of a stall that lasted from `fromNs` to `toNs`, if the rounds of a loop went on until its end. The stack is of no
 * use then: it shows whatever the loop called last. O(waits + tasks).
 */
export function withStarvation(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds, found: Found): Found {
  return { ...found, ...describeLoop(trace, thread, fromNs, toNs) };
}

function describeLoop(
  trace: Trace,
  thread: ThreadIndex,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): Omit<Found, 'severity' | 'count' | 'evidence'> | null {
  const [source, rounds] = findLoop(trace, thread, fromNs, toNs) ?? [];
  if (source === undefined || rounds === undefined) return null;
  const { tasks, strings } = trace;
  const [name, location] = [strings[tasks.name[rounds.task]], sourceLocation(trace, source)];
  const subject = tasks.source[rounds.task] === source ? translatableText('A chain of {0}', name) : capitalizedFunctionName(name);
  return {
    id: findingId('starvation', location, name),
    name,
    location,
    message: translatableText(
      '{0} kept timers and I/O from running for {1}: at least {2} times, this line ran again without yielding to the event loop.',
      subject,
      { ns: toNs - fromNs },
      { count: rounds.count },
    ),
    suggestion: translatableText(
      'Wait for a timer or setImmediate in each round. Settled promises and ticks do not let the event loop run.',
    ),
    related: starvedTimers(trace, thread, fromNs, toNs).flatMap((timer) =>
      relatedAt(trace, timer, translatableText('This timer could not run')),
    ),
  };
}

/**
 * A loop that starts with its thread, and ends before the first timer or I/O callback, is in no stall. When its timers were due is not
 * recorded, so this is information. O(slices + waits + tasks).
 */
export function findStarvedStart(trace: Trace): readonly Found[] {
  // Only the first thread of each run: workers are meant to compute.
  const firsts = programThreadsOf(trace).filter(
    (thread) => trace.threads[thread].exitCode !== null && threadHas(trace, thread, 'all records'),
  );
  if (firsts.length === 0) return [];

  const untilNs = firstTurns(trace, firsts);
  const lateThreads = firsts.filter((thread) => untilNs[thread] >= thresholds.minStartNs.value);
  const found = [...earlyWaitsOf(trace, lateThreads, untilNs)].flatMap(([thread, rounds]) => describeStart(trace, thread, rounds));
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

/** By thread, for those that are given: when its first stall or its first callback of the event loop started. Infinite if it had none. */
function firstTurns(trace: Trace, threads: readonly ThreadIndex[]): Float64Array {
  const { slices, tasks, spans } = trace;
  const untilNs = new Float64Array(trace.threads.length).fill(Infinity);
  const isCallback = (task: TaskIndex): boolean => !isJob(trace, task) && !functionCodes.has(tasks.kind[task]) && tasks.parent[task] >= 0;
  for (const thread of threads) {
    const first = blocksOf(trace)[thread].find((block) => isCallback(slices.task[block]));
    if (first !== undefined) untilNs[thread] = slices.startNs.at(first);
  }
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.stall) untilNs[spans.thread[span]] = Math.min(untilNs[spans.thread[span]], spans.startNs.at(span));
  return untilNs;
}

/** Those that ended by `untilNs`. */
function earlyWaitsOf(
  { tasks, waits }: Trace,
  threads: readonly ThreadIndex[],
  untilNs: Float64Array,
): ReadonlyMap<ThreadIndex, EarlyWaits> {
  const roundsOf = new Map(threads.map((thread) => [thread, { count: 0, first: -1, last: -1 }]));
  for (let wait = 0; wait < waits.count && threads.length > 0; wait++) {
    const thread = tasks.thread[waits.task[wait]];
    const rounds = waits.endNs.at(wait) <= untilNs[thread] ? roundsOf.get(thread) : undefined;
    if (rounds === undefined) continue;
    if (rounds.count++ === 0) rounds.first = wait;
    rounds.last = wait;
  }
  return roundsOf;
}

function describeStart(trace: Trace, thread: ThreadIndex, rounds: EarlyWaits): readonly Found[] {
  const { tasks, waits } = trace;
  if (rounds.count < thresholds.minRounds.value) return [];
  const [fromNs, toNs] = [waits.startNs.at(rounds.first), waits.endNs.at(rounds.last)];
  const hasTimer = (): boolean => {
    for (let task = 0; task < tasks.count; task++)
      if (timerCodes.has(tasks.kind[task]) && tasks.thread[task] === thread && isPendingDuring(trace, task, fromNs, toNs)) return true;
    return false;
  };
  if (toNs - fromNs < thresholds.minStartNs.value || (toNs - fromNs) / rounds.count > thresholds.maxRoundNs.value || !hasTimer()) return [];
  const evidence = [{ kind: 'wait', index: rounds.last }] as const;
  const base = { severity: 'information', count: 1, evidence } as const;
  const loop = describeLoop(trace, thread, fromNs, toNs);
  return loop === null ? [] : [{ ...base, ...loop }];
}

/** The `await` that one call repeats, the outermost call first. Otherwise the one of a recursion, or the most frequent callback. */
function findLoop(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly [SourceIndex, Rounds] | undefined {
  const { tasks, waits } = trace;
  const bySource = new Map<SourceIndex, Rounds>();
  const add = (source: SourceIndex, task: TaskIndex, atNs: Nanoseconds): void => {
    if (source === 0 || tasks.thread[task] !== thread || atNs < fromNs || atNs > toNs) return;
    const rounds = bySource.get(source);
    if (rounds === undefined) bySource.set(source, { count: 1, lastNs: atNs, task, repeats: 0 });
    else Object.assign(rounds, { count: rounds.count + 1, lastNs: atNs, task, repeats: rounds.repeats + Number(rounds.task === task) });
  };
  for (let wait = 0; wait < waits.count; wait++)
    if (!isJob(trace, waits.task[wait])) add(waits.source[wait], waits.task[wait], waits.startNs.at(wait));
  for (let task = 0; task < tasks.count; task++) if (isJob(trace, task)) add(tasks.source[task], task, tasks.createdNs.at(task));
  const loops = [...bySource].filter(
    ([source, { count, lastNs }]) => count >= thresholds.minRounds.value && lastNs > (fromNs + toNs) / 2 && isUserSource(trace, source),
  );
  const ageOf = ({ repeats, count, task }: Rounds): number => (repeats > count / 2 ? task : tasks.count);
  return loops.sort(([, a], [, b]) => ageOf(a) - ageOf(b) || b.count - a.count)[0];
}

function isJob({ tasks: { kind } }: Trace, task: TaskIndex): boolean {
  return kind[task] === taskCode.promise || kind[task] === taskCode.tick || kind[task] === taskCode.microtask;
}

/** From before the middle of the time until near its end. */
function isPendingDuring({ tasks }: Trace, task: TaskIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  return tasks.createdNs.at(task) < (fromNs + toNs) / 2 && !(tasks.settledNs.at(task) < toNs - (toNs - fromNs) / 10);
}

function starvedTimers(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly SourceIndex[] {
  const { tasks } = trace;
  const sources = new Set<SourceIndex>();
  for (let task = 0; task < tasks.count && sources.size < maxTimers; task++) {
    const isPending = isPendingDuring(trace, task, fromNs, toNs);
    if (timerCodes.has(tasks.kind[task]) && tasks.thread[task] === thread && isPending && tasks.source[task] !== 0)
      sources.add(tasks.source[task]);
  }
  return [...sources];
}
