// The critical path: the steps that determined when a run, a task, a request or a test ended.

import { functionCodes, spanCode } from '../../model/codes.ts';
import type { SpanIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { loadedFrom, programThreadOf, runOf } from '../../model/trace/runs.ts';
import { openWaitOf, resourceOf, taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { activityOutcomes } from '../../model/vocabulary.ts';
import { lastPointOfActivity } from '../attribution/lastCode.ts';
import { blocksOf, type Point, pointOfTask, pointOfThread, threadOfSlice } from '../blocks/blocks.ts';
import { driverOf } from '../drivers.ts';
import { type Pausable, withoutPauses } from '../pausable.ts';
import { stopSnapshotFrom } from '../stopDelay.ts';
import { endlessStallOf } from '../traceEnd.ts';
import { mayHaveEnded } from '../waitGraph/unfinishedCalls.ts';
import { lastWorkUpTo, resultBefore } from './lastWork.ts';
import { PathSearch } from './pathSearch.ts';
import type { StepList } from './stepList.ts';

/** The path of a task or a span covers its lifetime. The others begin with the run. */
export type PathEnd =
  /** `of`: a thread of the run. By default, the run that worked last. */
  | { readonly kind: 'run'; readonly of?: ThreadIndex }
  | { readonly kind: 'task'; readonly index: TaskIndex }
  | { readonly kind: 'span'; readonly index: SpanIndex }
  | { readonly kind: 'time'; readonly thread: ThreadIndex; readonly atNs: Nanoseconds };

interface Bounds {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** The last code on the path. */
  readonly last: Point | null;
  /** The waits after it, the outermost first. */
  readonly open: readonly WaitIndex[];
}

const maxOpenWaits = 64;

/**
 * In order of time. Each step starts where the previous one ends, except at a pause in a debugger. The start is missing if the path has
 * more than about `maxBlocks` blocks, or four times as many steps. O(slices + events) once per trace, then O(steps × log slices).
 */
export function criticalPath(trace: Trace, end: PathEnd = { kind: 'run' }, maxBlocks?: number): StepList {
  return withoutPauses(searchCriticalPath(trace, end, maxBlocks));
}

export function* searchCriticalPath(trace: Trace, end: PathEnd, maxBlocks = 200_000): Pausable<StepList> {
  const { fromNs, toNs, last, open } = boundsOf(trace, end);
  const search = new PathSearch(trace, fromNs, toNs, maxBlocks);
  if (last !== null) yield* search.search(last, open);
  return search.steps;
}

/** The end of the last work on a thread that no other thread started. `of`: a thread of the run; by default, all runs count. */
export function lastPointOfRun(trace: Trace, of?: ThreadIndex): Point | null {
  let last: Point | null = null;
  for (const [thread, own] of blocksOf(trace).entries()) {
    if (of !== undefined && programThreadOf(trace, thread) !== programThreadOf(trace, of)) continue;
    const point = trace.threads[thread].creator < 0 ? lastWorkUpTo(trace, own.at(-1) ?? -1) : null;
    if (point !== null && (last === null || point.atNs > last.atNs)) last = point;
  }
  return last;
}

/** A thread of the run that a critical path describes by default: the one that worked last. */
export function threadOfLastRun(trace: Trace): ThreadIndex {
  const last = trace.header.merged === undefined ? null : lastPointOfRun(trace);
  return last === null ? 0 : threadOfSlice(trace, last.block);
}

function boundsOf(trace: Trace, end: PathEnd): Bounds {
  switch (end.kind) {
    case 'run':
      return boundsOfRun(trace, lastPointOfRun(trace, end.of));
    case 'task':
      return boundsOfTask(trace, end.index);
    case 'span':
      return boundsOfSpan(trace, end.index);
    case 'time':
      return { fromNs: 0, toNs: end.atNs, last: pointOfThread(trace, end.thread, end.atNs), open: [] };
  }
}

function boundsOfRun(trace: Trace, last: Point | null): Bounds {
  if (last === null) return { fromNs: trace.header.excerpt?.fromNs ?? 0, toNs: 0, last, open: [] };
  // Before an excerpt, a lack of records does not mean that the code waited.
  return { ...boundsUpTo(trace, last), fromNs: loadedFrom(trace, threadOfSlice(trace, last.block)) };
}

function boundsUpTo(trace: Trace, last: Point): Bounds {
  const first = threadOfSlice(trace, last.block);
  const { ended, durationNs } = runOf(trace, first);
  const signalNs = lastSignalOf(trace, first);
  if (typeof ended?.code !== 'number') return boundsOfUnfinished(trace, launchedBy(trace, first, signalNs ?? last.atNs), 0, durationNs);
  const launched = signalNs === null ? first : launchedBy(trace, first, signalNs);
  const isCutOff = launched !== first && trace.threads[launched].exitCode === null;
  if (isCutOff) return boundsOfUnfinished(trace, launched, 0, durationNs);
  const result = resultBefore(trace, last);
  return { fromNs: 0, toNs: result.atNs, last: result, open: [] };
}

function boundsOfSpan(trace: Trace, span: SpanIndex): Bounds {
  const { thread, startNs, endNs, outcome } = trace.spans;
  const [fromNs, toNs] = [startNs.at(span), endNs.at(span)];
  if (activityOutcomes[outcome[span]] === 'unfinished') return boundsOfUnfinished(trace, thread[span], fromNs, toNs);
  return { fromNs, toNs, last: lastPointOfActivity(trace, span, toNs), open: [] };
}

/** What has not ended is blocked by the code that still runs, or else by its oldest function that still waits. */
function boundsOfUnfinished(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Bounds {
  const { tasks } = trace;
  const last = pointOfThread(trace, thread, toNs);
  const knownNs = Math.max(last?.atNs ?? fromNs, Math.min(toNs, blockedFrom(trace, thread), stopSnapshotFrom(trace, thread)));
  for (let task = 0; task < tasks.count && last?.atNs !== toNs; task++) {
    const isOwn = tasks.thread[task] === thread && functionCodes.has(tasks.kind[task]) && tasks.createdNs.at(task) >= fromNs;
    // A library may have dropped its generator.
    const wait = isOwn && tasks.createdNs.at(task) < toNs && driverOf(trace, task) !== 'library' ? openWaitOf(trace, task) : -1;
    if (wait >= 0 && !mayHaveEnded(trace, wait, knownNs)) return { ...boundsOfTask(trace, task), fromNs, toNs: knownNs };
  }
  // Without a function that waits, the thread is only known to have waited until it worked without records.
  const lastNs = last?.atNs ?? fromNs;
  const workNs = trace.threads[thread].unrecordedWork.find((work) => work.toNs > lastNs)?.fromNs ?? Infinity;
  return { fromNs, toNs: Math.max(lastNs, Math.min(knownNs, workNs)), last, open: [] };
}

/** From this time on, code without records may have been running, so it is unknown whether a wait has continued. Infinity if there is none. */
function blockedFrom(trace: Trace, thread: ThreadIndex): Nanoseconds {
  const { spans } = trace;
  const { endNs, busySinceNs } = trace.threads[thread];
  let fromNs = endlessStallOf(trace, thread)?.startNs ?? busySinceNs ?? Infinity;
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.gap && spans.thread[span] === thread && spans.endNs.at(span) >= endNs)
      fromNs = Math.min(fromNs, spans.startNs.at(span));
  return fromNs;
}

function boundsOfTask(trace: Trace, task: TaskIndex): Bounds {
  const { tasks, waits } = trace;
  const open: WaitIndex[] = [];
  for (let wait = openWaitOf(trace, task); wait >= 0 && open.length < maxOpenWaits && !open.includes(wait);) {
    open.push(wait);
    wait = waits.awaited[wait] < 0 ? -1 : openWaitOf(trace, waits.awaited[wait]);
  }
  const toNs = taskEnd(trace, task);
  const inner = open.at(-1);
  const last = inner === undefined ? pointOfTask(trace, task, toNs) : pointOfTask(trace, waits.task[inner], waits.startNs.at(inner));
  return { fromNs: tasks.createdNs.at(task), toNs, last, open };
}

/** Ctrl+C reaches all processes at once, so the child may end before its launcher handles the signal. */
const sameSignalNs = 5e8;

/**
 * A launcher, such as npm or a test runner, has no user code. If it is stopped, the run was waiting for its child.
 * The innermost process that a launcher had started last and that still ran at `atNs`; otherwise `first`. O(tasks + threads).
 */
function launchedBy(trace: Trace, first: ThreadIndex, atNs: Nanoseconds): ThreadIndex {
  const { threads, tasks } = trace;
  const lastChild = new Map<ThreadIndex, ThreadIndex>();
  for (const [thread, { creator, threadId, startNs, endNs }] of threads.entries())
    if (threadId === 0 && creator < thread && startNs < atNs && !(endNs < atNs - sameSignalNs)) lastChild.set(creator, thread);
  for (let task = 0; task < tasks.count && lastChild.has(first); task++)
    if (lastChild.has(tasks.thread[task]) && isUserCall(trace, task)) lastChild.delete(tasks.thread[task]);
  let thread = first;
  while (lastChild.has(thread)) thread = lastChild.get(thread)!;
  return thread;
}

/** When a thread last handled a signal; null if it never did. O(blocks). */
function lastSignalOf(trace: Trace, thread: ThreadIndex): Nanoseconds | null {
  const { slices } = trace;
  const block = blocksOf(trace)[thread].findLast((own) => resourceOf(trace, slices.task[own]) === 'signal');
  return block === undefined ? null : slices.startNs.at(block);
}
