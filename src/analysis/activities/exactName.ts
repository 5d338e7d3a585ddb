// Names a request or an outgoing call after its own path, instead of the route that it shares with others.

import { spanCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { exchangeOf } from './httpExchanges.ts';
import { routeOfRequest } from './operations.ts';

/** `PUT /orders/27` for a request, and `PUT example.com/orders/27` for an outgoing call. The name of the span if its message is unknown. */
export function exactNameOf(trace: Trace, span: SpanIndex): string {
  const { spans, messages, strings } = trace;
  const name = strings[spans.name[span]];
  // The name of an operation says more than the path of its endpoint.
  if (name !== routeOfRequest(trace, span)) return name;
  const exchange = exchangeOf(trace, span);
  if (exchange === null) return recordedPathOf(trace, span) ?? name;
  const exact = strings[messages.route[exchange.request]];
  // A request to a proxy has the host in its path already. Calls beyond the limit of names have none.
  const host = spans.kind[span] === spanCode.outgoing ? (/^\S+ ([^/*(]*)/.exec(name)?.[1] ?? '') : '';
  return exact.replace(/^\S+ (?=\/)/, (method) => method + host);
}

/** Each fact is recorded at the end of its request. The key has the thread and that time. */
const pathsOf = oncePerTrace((trace) =>
  Map.groupBy(observationsOf(trace, 'requestPath'), ({ task, timeNs }) => `${trace.tasks.thread[task]} ${timeNs}`),
);

/** At level `watch`, only slow and failed requests have their path. */
function recordedPathOf(trace: Trace, span: SpanIndex): string | undefined {
  const { kind, thread, startNs, endNs } = trace.spans;
  if (kind[span] !== spanCode.request || pathsOf(trace).size === 0) return undefined;
  const distanceOf = ({ requestNs }: Observation<'requestPath'>): number => Math.abs(requestNs - startNs.at(span));
  const endedTogether = pathsOf(trace).get(`${thread[span]} ${endNs.at(span)}`) ?? [];
  return endedTogether.toSorted((a, b) => distanceOf(a) - distanceOf(b)).at(0)?.route;
}
