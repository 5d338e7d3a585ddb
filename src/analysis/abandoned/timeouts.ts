// Finds the waits for work that a timer or an abort has ended while the work was still pending.

import { eventCode, outcomeCode, taskCode } from '../../model/codes.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { OvertakenWork } from '../../model/trace/promiseFacts.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isPlainCall, isUserCall } from '../../model/userCode.ts';
import { pointOfEvent, pointOfTask } from '../blocks/blocks.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import type { GiveUp } from './giveUp.ts';
import { childrenOf, isCall, isPendingAt, spansOf, waitFrom } from './taskFacts.ts';

const maxBlocks = 12;

interface LostRace {
  readonly moment: Omit<GiveUp, 'tasks' | 'spans' | 'caller'>;
  readonly loser: OvertakenWork;
  /** The callback that has subscribed to the work. */
  readonly start: SliceIndex;
}

/** `aborts`: by their block. O(overtaken work × log slices). */
export function findTimeouts(trace: Trace, aborts: ReadonlyMap<SliceIndex, GiveUp>): readonly GiveUp[] {
  const races = findLostRaces(trace, aborts);
  // In a loop, the work of a race has started after the previous race of that line.
  const previousNs = new Map<LostRace, Nanoseconds>();
  for (const loop of Map.groupBy(races, ({ start, moment }) => `${start} ${moment.source}`).values()) {
    loop.sort((a, b) => a.loser.subscribedNs - b.loser.subscribedNs);
    for (let at = 1; at < loop.length; at++) previousNs.set(loop[at], loop[at - 1].loser.subscribedNs);
  }
  return races.map((race) => ({ ...race.moment, ...workOf(trace, race, previousNs.get(race) ?? 0) }));
}

function findLostRaces(trace: Trace, aborts: ReadonlyMap<SliceIndex, GiveUp>): readonly LostRace[] {
  const { tasks, slices, events, promises } = trace;
  return promises.overtaken.flatMap((each): LostRace[] => {
    const start = each.creator < 0 ? null : pointOfTask(trace, each.creator, each.subscribedNs);
    if (start === null) return [];
    for (const block of localCauses(trace, pointOfEvent(trace, each.settleEvent), maxBlocks)) {
      const task = slices.task[block];
      const isTimer = isTimerBlock(trace, block);
      const abort = aborts.get(block);
      const isAborted = events.kind[events.cause[each.settleEvent]] === eventCode.abort;
      if (abort !== undefined && (isTimer || isAborted)) return [{ moment: abort, loser: each, start: start.block }];
      if (tasks.kind[task] === taskCode['async function'] && isPlainCall(trace, task) && !isOnlyDelay(trace, task, each.work)) break;
      if (!isTimer) continue;
      const isItsOwn = pointOfEvent(trace, tasks.createEvent[task])?.block === start.block;
      // One deadline can serve several steps.
      const isDeadline = isUserCall(trace, task) && tasks.createdNs.at(task) < each.subscribedNs && isCall(trace, each.work);
      if (!isItsOwn && !isDeadline) break;
      const moment = { thread: tasks.thread[task], atNs: slices.startNs.at(block), source: tasks.source[task], block, request: -1 };
      return [{ moment: { kind: 'timeout', ...moment }, loser: each, start: start.block }];
    }
    return [];
  });
}

/** For a promise that no async function returned, the work is what the subscribing callback started. */
function workOf(trace: Trace, { loser, start }: LostRace, previousNs: Nanoseconds): Pick<GiveUp, 'tasks' | 'spans' | 'caller'> {
  const { work, creator, subscribedNs, settleEvent } = loser;
  const { tasks, slices, events } = trace;
  if (isCall(trace, work)) return { tasks: [work], spans: [], caller: tasks.parent[work] };
  const fromNs = Math.max(slices.startNs.at(start), previousNs);
  const atNs = events.timeNs.at(settleEvent);
  const starters = tasks.createdNs.at(creator) >= fromNs && tasks.parent[creator] >= 0 ? [tasks.parent[creator], creator] : [creator];
  const started = starters.flatMap((task) => [...childrenOf(trace, task, fromNs, subscribedNs)]).filter((task) => task !== creator);
  // A package calls the user's function last, and subscribes to its result.
  const call = started.findLast((task) => isCall(trace, task));
  const direct = starters.flatMap((task) => spansOf(trace, task, fromNs, atNs).map((span) => ({ task, span })));
  const isWrapped = call !== undefined && direct.length === 0 && isPendingAt(trace, call, atNs) && isObservedByPackage(trace, call);
  const isOwn = (task: TaskIndex): boolean =>
    !isUserCall(trace, task) || tasks.kind[task] === taskCode.promise || (task === call && isWrapped);
  return { tasks: started.filter(isOwn), spans: direct.map(({ span }) => span), caller: direct[0]?.task ?? starters[0] };
}

/** As `await sleep(ms); throw …` is. Any other function that wins a race has done work of its own. */
function isOnlyDelay({ tasks, waits }: Trace, task: TaskIndex, work: TaskIndex): boolean {
  return tasks.outcome[task] === outcomeCode.rejected && waits.previous[tasks.lastWait[task]] < 0 && tasks.lane[task] !== tasks.lane[work];
}

/** Not if the user awaits it, or has given it a handler, as in `audit().catch(log)`. */
function isObservedByPackage(trace: Trace, call: TaskIndex): boolean {
  const { parent, createdNs, kind, isObserved } = trace.tasks;
  const next = childrenOf(trace, parent[call], createdNs.at(call)).find((task) => task > call);
  const hasHandler = next !== undefined && kind[next] === taskCode.promise && isUserCall(trace, next);
  const isAwaited = trace.waits.awaited[waitFrom(trace, parent[call], createdNs.at(call))] === call;
  return isObserved[call] === 1 && !hasHandler && !isAwaited;
}
