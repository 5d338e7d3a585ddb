// Finds where a simulated run has failed if its trace has no verdict. That happens if the failure has left no thread to record one.

import { translatableText } from '../../model/texts/translatableText.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasCrashed } from '../endedByParents.ts';
import { verdictOf } from '../simulation.ts';
import type { InvariantResult } from './checkInvariants.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

export type Failure = Pick<InvariantResult, 'name' | 'result' | 'points' | 'label'>;

/** The end of the last thread that has failed by itself. Empty for any other run. O(points). */
export function findLastFailure(trace: Trace, { points, simulation }: NodeGraph): readonly Failure[] {
  if (simulation === undefined || !trace.header.ended?.code || verdictOf(trace) !== null) return [];
  for (let point = points.count - 1; point >= 0; point--) {
    const thread = threadOfEvent(trace, points.event[point]);
    const { exitCode } = trace.threads[thread];
    if (points.kind[point] !== pointCode.down || !exitCode) continue;
    const label = hasCrashed(trace, thread) ? translatableText('uncaught error') : translatableText('exit code {0}', String(exitCode));
    return [{ name: '', result: 'violated', points: [point], label }];
  }
  return [];
}
