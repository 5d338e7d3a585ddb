// What the program ran and awaited at its top level, including a function such as `main` that does all the work.

import { awaitedCall } from '../../analysis/blocks/awaitedCalls.ts';
import { blocksOf, threadOfSlice } from '../../analysis/blocks/blocks.ts';
import { threadHas } from '../../analysis/coverage.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { hueOfThread } from '../../layout/hue.ts';
import { lifeOf } from '../../layout/threads/threadLives.ts';
import { coroutineCodes } from '../../model/codes.ts';
import type { SliceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { historyOf, keywordOfWait, slicesOf, taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import type { Action } from '../../protocol/runStory.ts';
import { type ActionOf, createActions } from '../../report/actions.ts';
import type { ActionStep } from './steps.ts';

/** More steps would look like the activity that the minimap shows in their place. */
const maxSlices = 20_000;
/** Of the time after loading. */
const minShareOfMain = 0.8;

/** In order of time. O(tasks + steps). */
export function* programSteps(trace: Trace, loadedNsOfThread: readonly number[]): Generator<ActionStep> {
  const { tasks, slices } = trace;
  const first = blocksOf(trace)[programThread(trace)]?.[0];
  if (first === undefined || taskKinds[tasks.kind[slices.task[first]]] !== 'root') return;
  const root = slices.task[first];
  const main = findMain(trace, first);
  const loadedNs = Math.max(0, loadedNsOfThread[tasks.thread[root]]);
  yield* stepsOf(trace, root, 0, main < 0 ? loadedNs : Math.min(loadedNs, tasks.createdNs.at(main)));
  if (main < 0) return yield* stepsOf(trace, root, loadedNs, Infinity);
  const [fromNs, toNs] = [tasks.createdNs.at(main), taskEnd(trace, main)];
  yield* stepsOf(trace, root, loadedNs, fromNs);
  yield* stepsOf(trace, main, fromNs, toNs);
  yield* stepsOf(trace, root, toNs, Infinity);
}

/** The first main thread with user code, which launchers such as npm don't have. */
function programThread(trace: Trace): ThreadIndex {
  const { tasks, threads } = trace;
  let first = threads.length;
  for (let task = 0; task < tasks.count && first > 0; task++)
    if (isUserCall(trace, task) && threads[tasks.thread[task]].threadId === 0) first = Math.min(first, tasks.thread[task]);
  return first < threads.length ? first : 0;
}

/** The call that takes most of the time, if no other long one runs beside it, and the top-level code awaits either this call or nothing; −1 if there is none. */
function findMain(trace: Trace, first: SliceIndex): TaskIndex {
  const { tasks, slices, threads } = trace;
  const root = slices.task[first];
  const totalNs = threads[tasks.thread[root]].endNs - slices.endNs.at(first);
  const minNs = totalNs * minShareOfMain;
  const lifeOfCall = (task: TaskIndex): number => taskEnd(trace, task) - tasks.createdNs.at(task);
  // Level `watch` may not record what is awaited, but an awaited call ends before its wait.
  const awaitedUntilNs = !threadHas(trace, trace.tasks.thread[root], 'level full') ? endOfLongWait(trace, root, minNs) : -1;
  const calls: TaskIndex[] = [];
  for (let task = root + 1; task < tasks.count && calls.length < 2; task++) {
    if (tasks.parent[task] !== root || !isUserFunction(trace, task)) continue;
    const isAwaited = tasks.lastWait[root] < 0 || tasks.isObserved[task] === 1 || taskEnd(trace, task) <= awaitedUntilNs;
    if (isAwaited && lifeOfCall(task) > totalNs - minNs) calls.push(task);
  }
  return calls.length === 1 && lifeOfCall(calls[0]) >= minNs ? calls[0] : -1;
}

/** Infinite if the wait has not ended; −1 if no wait of the task lasted `minNs`. */
function endOfLongWait(trace: Trace, task: TaskIndex, minNs: number): number {
  const { waits, header } = trace;
  for (const { kind, index } of historyOf(trace, task)) {
    if (kind !== 'wait') continue;
    const endNs = waits.endNs.at(index) || Infinity;
    if (Math.min(endNs, header.durationNs) - waits.startNs.at(index) >= minNs) return endNs;
  }
  return -1;
}

function* stepsOf(trace: Trace, task: TaskIndex, sinceNs: number, untilNs: number): Generator<ActionStep> {
  const { tasks, slices, waits, strings, header } = trace;
  if (slicesOf(trace, task).length > maxSlices) return;
  const actionOf = createActions();
  const hue = hueOfThread(trace, tasks.thread[task]);
  const run = isUserFunction(trace, task)
    ? actionOf('run', strings[tasks.name[task]], sourceLocation(trace, tasks.source[task]))
    : actionOf('run', threadName(trace, tasks.thread[task]), null);
  let nowNs = Math.max(sinceNs, header.excerpt?.fromNs ?? 0);
  for (const select of historyOf(trace, task)) {
    const { kind, index } = select;
    const [startNs, endNs] =
      kind === 'slice' ? [slices.startNs.at(index), slices.endNs.at(index)] : [waits.startNs.at(index), waits.endNs.at(index)];
    const [fromNs, toNs] = [
      Math.max(nowNs, startNs),
      Math.min(untilNs, Number.isNaN(endNs) ? lifeOf(trace, tasks.thread[task]).to : endNs),
    ];
    if (!(fromNs < toNs)) continue;
    const action = kind === 'wait' ? actionOfWait(trace, index, actionOf) : sinceNs > 0 ? run : actionOfTopLevel(trace, index, actionOf);
    yield { fromNs, toNs, action, hue, select };
    nowNs = toNs;
  }
}

/** Without records of it, loading a module and running its code can't be distinguished until the first top-level `await`. */
function actionOfTopLevel(trace: Trace, slice: SliceIndex, actionOf: ActionOf): Action {
  return actionOf(trace.slices.previous[slice] < 0 ? 'load' : 'run', threadName(trace, threadOfSlice(trace, slice)), null);
}

function actionOfWait(trace: Trace, wait: WaitIndex, actionOf: ActionOf): Action {
  const { waits } = trace;
  const source = sourceLocation(trace, waits.source[wait]);
  const call = awaitedCall(trace, wait);
  if (call !== null) return actionOf('awaitedCall', call, source);
  return actionOf('await', `${keywordOfWait(trace, wait)}${source === null ? '' : ` ${shortLocation(source)}`}`, source);
}

function isUserFunction(trace: Trace, task: TaskIndex): boolean {
  return coroutineCodes.has(trace.tasks.kind[task]) && isUserCall(trace, task);
}
