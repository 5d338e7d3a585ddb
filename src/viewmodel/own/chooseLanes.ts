// Chooses the lane of each call that is involved in a race, so that each side has one lane.
//
//     deposit(10) ─ get, set      The read is in `get`, and the write in `set`. Both go on the lane of `deposit`,
//     deposit(20) ─ get, set      whether they are the user's async helpers or, with `--deep`, those of a package.
//
// Calls keep their own lanes if both sides would get the same one, because one lane shows no race.

import { ancestorsUpTo, findAncestor } from '../../analysis/ancestors.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import { taskCode } from '../../model/codes.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isDeepSource, isUserTask } from '../../model/userCode.ts';

type LaneOf = (task: TaskIndex) => TaskIndex;

const ownLane: LaneOf = (task) => task;

export function chooseLanes(trace: Trace, { calls = [], notes = [] }: Pick<RowSubject, 'calls' | 'notes'>): LaneOf {
  if (notes.length === 0) return ownLane;
  const sides = calls.map(({ tasks }) => tasks);
  const noted = new Set(notes.map(({ task }) => task));
  // A call without a note is there to be seen on its own lane.
  const joinable = sides.length < 2 ? [] : sides.filter((tasks) => tasks.every((task) => noted.has(task)));
  const commonCallers = new Map(joinable.flatMap((tasks) => tasks.map((task) => [task, findCommonCaller(trace, tasks)])));
  const laneOfSide: LaneOf = (task) => commonCallers.get(task) ?? task;
  const laneOfUser: LaneOf = (task) => findUserCaller(trace, laneOfSide(task));
  const keepsSidesApart = (laneOf: LaneOf): boolean => {
    const lanes = sides.flatMap((tasks) => [...new Set(tasks.map(laneOf))]);
    return new Set(lanes).size === lanes.length;
  };
  return [laneOfUser, laneOfSide].find(keepsSidesApart) ?? ownLane;
}

/** The innermost async function that is, or has called, each of the tasks through nothing but async functions. */
function findCommonCaller(trace: Trace, tasks: readonly TaskIndex[]): TaskIndex | undefined {
  const isAsync = (task: TaskIndex): boolean => trace.tasks.kind[task] === taskCode['async function'];
  const [first = [], ...others] = tasks.map((task) => ancestorsUpTo(trace, task, (each) => !isAsync(each)).filter(isAsync));
  return first.find((caller) => others.every((callers) => callers.includes(caller)));
}

function findUserCaller(trace: Trace, task: TaskIndex): TaskIndex {
  const caller = findAncestor(trace, task, (each) => !isDeepSource(trace, trace.tasks.source[each]));
  return isUserTask(trace, caller) ? caller : task;
}
