// Finds the chunks of the response of a request or an outgoing call, if it was streamed.

import type { Observation } from '../../model/facts/observations.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { spanOfFact } from './taskActivities.ts';

export function streamOf(trace: Trace, span: SpanIndex): Observation<'responseStreamed'> | undefined {
  return streamsOf(trace).get(span);
}

const streamsOf = oncePerTrace(
  (trace) => new Map(observationsOf(trace, 'responseStreamed').map((fact) => [spanOfFact(trace, fact), fact])),
);
