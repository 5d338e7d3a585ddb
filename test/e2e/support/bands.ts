// Reads the bands of states from the graph of a trace.

import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';

/** For each node that has the field: its values in turn. */
export function bandsOf(trace: Trace, field: string): readonly string[] {
  const { nodes, points, states } = graphOf(trace);
  const values = nodes.map((): unknown[] => []);
  for (let point = 0; point < points.count; point++) {
    const value = points.kind[point] === pointCode.state ? states[points.detail[point]]?.[field] : undefined;
    if (value !== undefined && value !== values[points.node[point]].at(-1)) values[points.node[point]].push(value);
  }
  return values.filter(({ length }) => length > 0).map((each) => each.join(' '));
}
