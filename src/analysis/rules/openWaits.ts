// Lists the waits that a program has left open when it ran out of work, whether or not a rule warns about them.

import type { SourceIndex } from '../../model/trace/indexes.ts';
import { factsAt, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { coveredRows } from '../hangs/findChains.ts';
import { findDispensable, outermostTasks } from '../waitGraph/neededTasks.ts';
import { NodeSet, reachable } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { withoutIgnored } from './collectFindings.ts';
import { neverSettled } from './never-settled/rule.ts';

export interface OpenWait {
  readonly location: SourceLocation;
  /** Whether it is where a consumer waits for more work. */
  readonly mayIdle: boolean;
}

/** Lists the outermost ones. It leaves out the losers of `Promise.race`, the calls that sleep, and what a comment silences. */
export function findOpenWaits(trace: Trace): readonly OpenWait[] {
  const paths = [...listCalls(trace), ...listCallbacks(trace).map((source) => [source])];
  return paths.flatMap((sources) => {
    const own = sources.filter((source) => source > 0 && isUserSource(trace, source));
    const lines = own.map((source) => ({ rule: neverSettled.name, location: sourceLocation(trace, source)! }));
    if (lines.length === 0 || withoutIgnored(trace, lines).length < lines.length) return [];
    const { mayIdle, takesNextItem } = factsAt(trace, own[0]);
    return [{ location: lines[0].location, mayIdle: mayIdle === true || takesNextItem === true }];
  });
}

/** Returns for each outermost call where it waits, and then where the calls wait that it needs. */
function listCalls(trace: Trace): readonly (readonly SourceIndex[])[] {
  const graph = waitGraphOf(trace);
  if (graph.size === 0) return [];
  const isDispensable = findDispensable(graph);
  // A call that has returned a pending promise waits at no line, so its function stands for it.
  const functionOf = (node: WaitNode): SourceIndex => (graph.isTask(node) ? trace.tasks.source[graph.taskOf(node)] : 0);
  const sourceOf = (node: WaitNode): SourceIndex => trace.waits.source[graph.waitOf(node)] || functionOf(node);
  const open = [...outermostTasks(graph)].filter((node) => trace.threads[graph.threadOf(node)].isFinished && !isDispensable(node));
  return open.map((node) => [node, ...reachable([node], (each) => graph.needs.of(each), new NodeSet(graph))].map(sourceOf));
}

function listCallbacks(trace: Trace): readonly SourceIndex[] {
  const { reactions, source, thread } = trace.pendingPromises;
  const covered = coveredRows(trace);
  const open = [...reactions].filter((row) => !covered.has(row) && trace.threads[thread[row]].isFinished);
  return open.map((row) => source[row]).filter((each) => factsAt(trace, each).builtin !== 'catch');
}
