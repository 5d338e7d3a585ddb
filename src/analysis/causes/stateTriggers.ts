// Finds the point that has caused each change of state in a graph of nodes.

import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { pointOfEvent } from '../blocks/blocks.ts';
import type { NodeGraph } from '../nodes/nodeGraph.ts';
import { findStateChanges } from '../nodes/stateChanges.ts';
import { isTimerBlock, localCauses } from './localCauses.ts';

const maxCauses = 64;

/** The graph with its `stateTriggers`. O(points). */
export function withStateTriggers(trace: Trace, graph: NodeGraph): NodeGraph {
  const { event, timeNs } = graph.points;
  const follows = (step: number, point: number): boolean =>
    graph.hasOwnTime ? timeNs[step] === timeNs[point] : !hasTimerBetween(trace, event[step], event[point]);
  const stateTriggers = new Map<number, number>();
  for (const [point, step] of findStateChanges(graph)) {
    const hasTrigger = step >= 0 && follows(step, point);
    stateTriggers.set(point, hasTrigger ? (stateTriggers.get(step) ?? step) : point);
  }
  return { ...graph, stateTriggers };
}

/** Whether a timer that fired after the first event has led to the second. */
function hasTimerBetween(trace: Trace, first: EventIndex, second: EventIndex): boolean {
  if (first < 0 || second < 0) return false;
  for (const block of localCauses(trace, pointOfEvent(trace, second), maxCauses)) {
    if (trace.slices.startNs.at(block) <= trace.events.timeNs.at(first)) return false;
    if (isTimerBlock(trace, block)) return true;
  }
  return false;
}
