// Finds the timers that have ended a wait for work which was still pending.

import { eventCode, outcomeCode, taskCode } from '../../../model/codes.ts';
import type { SliceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import type { OvertakenWork } from '../../../model/trace/promiseFacts.ts';
import { adjacentEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isDeepSource, isPlainCall, isUserCall } from '../../../model/userCode.ts';
import { pointOfEvent, pointOfTask } from '../../blocks/blocks.ts';
import { isTimerBlock, localCauses } from '../../causes/localCauses.ts';

export interface Timeout extends OvertakenWork {
  readonly timer: TaskIndex;
  /** The callback of the timer. */
  readonly block: SliceIndex;
  /** The one that has started the timer, and has subscribed to the work. */
  readonly startBlock: SliceIndex;
}

const maxBlocks = 12;
const maxEvents = 200;

/** O(overtaken work × log slices). */
export function findTimeouts(trace: Trace): readonly Timeout[] {
  const { tasks, slices, promises } = trace;
  return promises.overtaken.flatMap((each): Timeout[] => {
    for (const block of localCauses(trace, pointOfEvent(trace, each.settleEvent), maxBlocks)) {
      const task = slices.task[block];
      if (tasks.kind[task] === taskCode['async function'] && isPlainCall(trace, task) && !onlyThrows(trace, task, each.work)) break;
      if (!isTimerBlock(trace, block)) continue;
      const startBlock = each.creator < 0 ? -1 : (pointOfTask(trace, each.creator, each.subscribedNs)?.block ?? -1);
      const isItsOwn = startBlock >= 0 && pointOfEvent(trace, tasks.createEvent[task])?.block === startBlock;
      // A package may race its own functions for any purpose.
      const work = each.work < 0 || isDeepSource(trace, tasks.source[each.work]) ? wrappedCall(trace, task, each) : each.work;
      return isItsOwn ? [{ ...each, work, timer: task, block, startBlock }] : [];
    }
    return [];
  });
}

/** The function that a library has called between the start of its timer and the race, if it has outlasted that; otherwise −1. */
function wrappedCall(trace: Trace, timer: TaskIndex, { subscribedNs, settleEvent }: OvertakenWork): TaskIndex {
  const [{ tasks, events }, call] = [trace, timer + 1];
  if (isUserCall(trace, timer) || !isPlainCall(trace, call)) return -1;
  const isWrapped = tasks.kind[call] === taskCode['async function'] && tasks.parent[call] === tasks.parent[timer];
  return isWrapped && tasks.createdNs.at(call) <= subscribedNs && !(tasks.settledNs.at(call) <= events.timeNs.at(settleEvent)) ? call : -1;
}

/** As `await sleep(ms); throw …` does. Any other function that wins a race has done work of its own. */
function onlyThrows({ tasks, waits }: Trace, task: TaskIndex, work: TaskIndex): boolean {
  return tasks.outcome[task] === outcomeCode.rejected && waits.previous[tasks.lastWait[task]] < 0 && tasks.lane[task] !== tasks.lane[work];
}

/** Whether a signal was aborted soon after the timer fired, and before `untilNs`. */
export function isFollowedByAbort(trace: Trace, { timer }: Timeout, untilNs: number): boolean {
  const { events, tasks, slices } = trace;
  const firedNs = slices.startNs.at(tasks.lastSlice[timer]);
  for (const step of [-1, 1] as const) {
    let event = tasks.settleEvent[timer];
    for (let count = 0; event >= 0 && count < maxEvents; event = adjacentEvent(trace, event, step), count++) {
      if (events.timeNs.at(event) < firedNs || events.timeNs.at(event) > untilNs) break;
      if (events.kind[event] === eventCode.abort) return true;
    }
  }
  return false;
}
