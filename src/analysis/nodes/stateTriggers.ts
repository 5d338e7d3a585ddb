// Finds the point that has caused each change of state.

import type { EventIndex } from '../../model/trace/indexes.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { pointOfEvent } from '../blocks/blocks.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

const maxCauses = 64;

/** See `NodeGraph.stateTriggers`. O(points). */
export function findStateTriggers(trace: Trace, { points, nodes, states, hasOwnTime }: NodeGraph): ReadonlyMap<number, number> {
  const { count, node, kind, detail, event, timeNs } = points;
  const triggers = new Map<number, number>();
  const lastStates = nodes.map((): NodeState | undefined => undefined);
  /** By node: its last receive or change of state. */
  const lastSteps = nodes.map(() => -1);
  const follows = (step: number, point: number): boolean =>
    hasOwnTime ? timeNs[step] === timeNs[point] : !hasTimerBetween(trace, event[step], event[point]);
  for (let point = 0; point < count; point++) {
    const own = node[point];
    if (kind[point] === pointCode.receive) lastSteps[own] = point;
    if (kind[point] === pointCode.down) [lastStates[own], lastSteps[own]] = [undefined, -1];
    if (kind[point] !== pointCode.state) continue;

    const before = lastStates[own];
    lastStates[own] = states[detail[point]];
    if (!isChange(before, lastStates[own])) continue;
    const step = lastSteps[own];
    const hasTrigger = step >= 0 && follows(step, point);
    triggers.set(point, hasTrigger ? (triggers.get(step) ?? step) : point);
    lastSteps[own] = point;
  }
  return triggers;
}

/** The first value of a field is no change. */
function isChange(before: NodeState | undefined, after: NodeState | undefined): boolean {
  if (before === undefined || after === undefined) return false;
  return Object.keys(before).some((field) => before[field] !== after[field]);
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
