// Gives each call a lane below that of its caller. Calls of one function that follow each other share a lane, unless their words differ.
//
//     main      ████████████████████████
//       serve 1   ███████████               serve 1 and 2 overlap, so each has a lane
//         book      ███  ███                both calls of serve 1 share one
//       serve 2    ██████████████

import { findAncestor } from '../../analysis/ancestors.ts';
import { sourceOfCall, wordsOfCall } from '../../analysis/blocks/writtenCalls.ts';
import { functionCodes, taskCode } from '../../model/codes.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { startOfCall } from './shownCalls.ts';

export interface CallLane {
  readonly tasks: TaskIndex[];
  readonly depth: number;
  readonly children: CallLane[];
}

/** With more different words, the calls of a function share lanes under its name. */
const maxWordings = 4;

/**
 * `calls`: of one thread, in the order of their starts. The result is in the order of the rows.
 * With `onlyGrows`, any order will do: each call gets a lane of its own, after those of its earlier siblings.
 */
export function packCalls(trace: Trace, calls: readonly TaskIndex[], onlyGrows: boolean): readonly CallLane[] {
  const { lane: functionOf, kind, parent } = trace.tasks;
  const top: CallLane = { tasks: [], depth: -1, children: [] };
  const laneOf = new Map<TaskIndex, CallLane>();
  const wordsOf = separatingWords(trace, calls);
  for (const call of calls) {
    const isSetBy = (task: TaskIndex): boolean => task === parent[call] && kind[task] === taskCode.timer && kind[call] === taskCode.timer;
    const isOver = (task: TaskIndex): boolean => taskEnd(trace, task) <= startOfCall(trace, call) || isSetBy(task);
    const isAlike = (task: TaskIndex): boolean => functionOf[task] === functionOf[call] && wordsOf.get(task) === wordsOf.get(call);
    const isFree = ({ tasks }: CallLane): boolean => !onlyGrows && isAlike(tasks[0]) && isOver(tasks.at(-1)!);
    // A caller that has ended has only scheduled the call, as a timer does that starts itself again. The event loop calls a callback.
    const isCaller = (task: TaskIndex): boolean => laneOf.has(task) && !isOver(task);
    const caller = findAncestor(trace, call, (task) => isCaller(task) || !functionCodes.has(kind[task]));
    const above = isCaller(caller) ? laneOf.get(caller)! : top;
    const lane = above.children.find(isFree) ?? { tasks: [], depth: above.depth + 1, children: [] };
    // The lanes of one function stay together, so that none seems to belong to a neighbor.
    const sibling = onlyGrows ? -1 : above.children.findLastIndex(({ tasks }) => functionOf[tasks[0]] === functionOf[call]);
    if (lane.tasks.length === 0) above.children.splice(sibling < 0 ? above.children.length : sibling + 1, 0, lane);
    lane.tasks.push(call);
    laneOf.set(call, lane);
  }
  return lanesBelow(top);
}

/** By call: the words that keep it out of the lanes of other calls of its function. */
function separatingWords(trace: Trace, calls: readonly TaskIndex[]): ReadonlyMap<TaskIndex, string> {
  const separating = new Map<TaskIndex, string>();
  for (const ofFunction of Map.groupBy(calls, (call) => trace.tasks.lane[call]).values()) {
    // Only the first calls of a thread have words. The later ones must not move to another lane for that.
    const last = ofFunction.at(-1)!;
    if (functionCodes.has(trace.tasks.kind[last]) && sourceOfCall(trace, last) === 0) continue;
    const wordings = new Set(ofFunction.map((call) => wordsOfCall(trace, call)));
    if (wordings.size <= maxWordings) for (const call of ofFunction) separating.set(call, wordsOfCall(trace, call));
  }
  return separating;
}

function lanesBelow({ children }: CallLane): readonly CallLane[] {
  return children.flatMap((lane) => [lane, ...lanesBelow(lane)]);
}
