// Answers which side has closed the connection of a request.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { pointOfThread } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const closings = oncePerTrace(
  (trace) =>
    new Map(
      observationsOf(trace, 'connectionClosed').map((row) => [pointOfThread(trace, trace.tasks.thread[row.task], row.timeNs)?.block, row]),
    ),
);

/** The line with which the server has closed the connection of a request, which can be 0. Null if the client has closed it. */
export function closingLineOf(trace: Trace, request: SpanIndex): number | null {
  const block = pointOfThread(trace, trace.spans.thread[request], trace.spans.endNs.at(request))?.block;
  return block === undefined ? null : (closings(trace).get(block)?.source ?? null);
}
