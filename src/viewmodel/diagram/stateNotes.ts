// What the side pane says about states: their changes, the values that the next run could show, and the invariants that fit.

import { findLikelyInvariants } from '../../analysis/nodes/likelyInvariants.ts';
import { findLikelyValues } from '../../analysis/nodes/likelyValues.ts';
import { pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { sourceOfSpelled } from '../../analysis/nodes/parseState.ts';
import type { Arrangement } from '../../layout/diagram/arrange.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { StateChange, StateNotes } from '../../protocol/stateNotes.ts';

/** The text of each field. */
type ListedFields = ReadonlyMap<string, string>;

const maxListed = 100;

/** The first value of a field is no change. O(points). */
export function stateNotesOf(trace: Trace, { graph, labels, rowOf }: Arrangement): StateNotes {
  const { count, node, kind, detail, timeNs } = graph.points;
  const last = graph.nodes.map((): ListedFields => new Map());
  const listed = graph.states.map((state, at) => listedFieldsOf(state, labels[at]?.value ?? ''));
  const stateChanges: StateChange[] = [];
  let stateChangeCount = 0;
  for (let point = 0; point < count; point++) {
    const own = node[point];
    if (kind[point] === pointCode.down) last[own] = new Map();
    if (kind[point] !== pointCode.state || rowOf[own] < 0) continue;
    const before = last[own];
    last[own] = listed[detail[point]] ?? new Map();
    for (const [field, to] of last[own]) {
      const from = before.get(field) ?? '';
      if (from === '' || to === '' || from === to || stateChangeCount++ >= maxListed) continue;
      const isFirst = field === last[own].keys().next().value;
      stateChanges.push({ point, timeNs: timeNs[point], node: graph.nodes[own].name, from: isFirst ? from : `${field} ${from}`, to });
    }
  }
  const likelyValues = findLikelyValues(trace);
  return { stateChanges, stateChangeCount, likelyValues, likelyInvariants: findLikelyInvariants(graph, likelyValues) };
}

/** Each state that the source spells. Of chosen ones only the first, whose text is `first`: the others are often counters. */
function listedFieldsOf(state: NodeState, first: string): ListedFields {
  if (sourceOfSpelled(state) === undefined) return new Map([[Object.keys(state)[0] ?? '', first]]);
  return new Map(Object.entries(state).map(([field, value]) => [field, `${value ?? '–'}`]));
}
