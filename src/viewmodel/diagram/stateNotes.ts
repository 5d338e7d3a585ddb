// What the side pane says about states: their changes, and the values that the next run could show.

import { findLikelyValues } from '../../analysis/nodes/likelyValues.ts';
import { pointCode } from '../../analysis/nodes/nodeGraph.ts';
import type { Arrangement } from '../../layout/diagram/arrange.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { StateChange, StateNotes } from '../../protocol/stateNotes.ts';

const maxListed = 100;

/** The first state of a node is no change, and neither is one that leaves the first field of its band as it is. O(points). */
export function stateNotesOf(trace: Trace, { graph, labels, rowOf }: Arrangement): StateNotes {
  const { count, node, kind, detail, timeNs } = graph.points;
  const last = graph.nodes.map(() => '');
  const stateChanges: StateChange[] = [];
  let stateChangeCount = 0;
  for (let point = 0; point < count; point++) {
    const own = node[point];
    if (kind[point] === pointCode.down) last[own] = '';
    if (kind[point] !== pointCode.state || rowOf[own] < 0) continue;
    const [from, to] = [last[own], labels[detail[point]]?.value ?? ''];
    last[own] = to;
    if (from === '' || to === '' || from === to) continue;
    if (stateChangeCount++ < maxListed) stateChanges.push({ point, timeNs: timeNs[point], node: graph.nodes[own].name, from, to });
  }
  return { stateChanges, stateChangeCount, likelyValues: findLikelyValues(trace) };
}
