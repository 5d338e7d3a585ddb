// Finds the code that has started many operations at once.

import { IntegerColumn } from '../../../model/columns/integerColumn.ts';
import { filterRows, groupRows, type RowList } from '../../../model/columns/selectRows.ts';
import type { ResourceKind } from '../../../model/kinds/resourceKinds.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { factsAt } from '../../../model/trace/sourceLocation.ts';
import { resourceOf, waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isUserTask } from '../../../model/userCode.ts';
import { ancestorsUpTo } from '../../ancestors.ts';

export interface FanOut {
  readonly starter: TaskIndex;
  /** The line that starts the operations. */
  readonly source: SourceIndex;
  /** The operations, and their ancestors below the starter. */
  readonly started: RowList<TaskIndex>;
}

const fromClients: readonly ResourceKind[] = ['server', 'http request', 'http'];

/**
 * Finds the code that has started many operations at once: where the tree of their ancestors branches. Null unless one function of the user
 * has started most of them. A server's clients, for example, are not its choice. O(tasks).
 */
export function findFanOut(trace: Trace, operations: RowList<TaskIndex>): FanOut | null {
  const { tasks } = trace;
  const tree = withAncestors(trace, operations);
  const childCounts = new Uint32Array(tasks.count);
  for (const task of tree) if (tasks.parent[task] >= 0) childCounts[tasks.parent[task]]++;
  const siblings = filterRows(tree, (task) => childCounts[tasks.parent[task]] > 1);
  const forks = groupRows(siblings, (task) => tasks.parent[task]);
  // A recursive function, such as a crawler, branches a little in each of its calls.
  const widest = [...Map.groupBy(forks, ([parent]) => tasks.lane[parent]).values()].find(
    (own) => own.reduce((sum, [, children]) => sum + children.length - 1, 0) * 2 >= operations.length,
  );
  if (widest === undefined) return null;
  const [starter, children] = widest.reduce((a, b) => (b[1].length > a[1].length ? b : a));
  const source = startingSource(trace, starter, children[children.length >> 1]);
  return source === 0 ? null : { starter, source, started: filterRows(tree, (task) => task > starter) };
}

function withAncestors({ tasks }: Trace, leaves: RowList<TaskIndex>): Uint32Array {
  const tree = new IntegerColumn();
  const isListed = new Uint8Array(tasks.count);
  const add = (task: TaskIndex): void => {
    if (task < 0 || isListed[task] === 1) return;
    isListed[task] = 1;
    tree.push(task);
  };
  for (const task of leaves) add(task);
  for (let at = 0; at < tree.length; at++) add(tasks.parent[tree.at(at)]);
  return tree.drain();
}

function startingSource(trace: Trace, starter: TaskIndex, child: TaskIndex): SourceIndex {
  const { tasks, waits, promises } = trace;
  if (fromClients.includes(resourceOf(trace, starter))) return 0;
  if (factsAt(trace, tasks.source[child]).passedTo !== undefined) return tasks.source[child];
  const createdNs = tasks.createdNs.at(child);
  const next = waitsOf(trace, starter).find((wait) => waits.startNs.at(wait) >= createdNs);
  const untilNs = next === undefined ? Number.POSITIVE_INFINITY : waits.startNs.at(next);
  const call = promises.ignored.find(({ caller, returnedNs }) => caller === starter && returnedNs >= createdNs && returnedNs <= untilNs);
  const isUserCode = isUserTask(trace, starter);
  return call?.source || (next === undefined ? 0 : waits.source[next]) || tasks.source[starter] || (isUserCode ? tasks.source[child] : 0);
}

/**
 * As {@link findFanOut}, if only the task of one of `count` operations is known. If it has started them all itself, `started` is empty.
 * O(tasks).
 */
export function findFanOutAround(trace: Trace, task: TaskIndex, count: number): FanOut | null {
  const { tasks } = trace;
  const ancestors = ancestorsUpTo(trace, task, () => false);
  const siblings = new Map(ancestors.slice(1).map((parent, at) => [parent, { child: ancestors[at], started: [] as TaskIndex[] }]));
  for (let other = 0; other < tasks.count; other++) {
    const known = siblings.get(tasks.parent[other]);
    if (known !== undefined && tasks.lane[other] === tasks.lane[known.child]) known.started.push(other);
  }
  for (const [starter, { child, started }] of siblings) {
    if (resourceOf(trace, starter) === 'server' && started.length > 1) return null;
    if (started.length * 2 < count) continue;
    const source = startingSource(trace, starter, child);
    return source === 0 ? null : { starter, source, started };
  }
  return { starter: task, source: 0, started: [] };
}
