// Names a request or an outgoing call after its own path, instead of the route that it shares with others.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { exchangeOf } from './httpExchanges.ts';

/** `PUT /orders/27` for a request, and `PUT example.com/orders/27` for an outgoing call. The name of the span if its message is unknown. */
export function exactNameOf(trace: Trace, span: SpanIndex): string {
  const { spans, messages, strings } = trace;
  const name = strings[spans.name[span]];
  const exchange = exchangeOf(trace, span);
  if (exchange === null) return recordedPathOf(trace, span) ?? name;
  const exact = strings[messages.route[exchange.request]];
  // A request to a proxy has the host in its path already. Calls beyond the limit of names have none.
  const host = spans.kind[span] === spanCode.outgoing ? (/^\S+ ([^/*(]*)/.exec(name)?.[1] ?? '') : '';
  return exact.replace(/^\S+ (?=\/)/, (method) => method + host);
}

/** Recorded times are rounded. */
const roundingNs = 1000;

/** By thread, in the order of the starts of their requests. */
const pathsOf = oncePerTrace((trace) =>
  byThread(
    trace,
    observationsOf(trace, 'requestPath').toSorted((a, b) => a.requestNs - b.requestNs),
  ),
);

/** At level `watch`, only slow and failed requests have their path. */
function recordedPathOf(trace: Trace, span: SpanIndex): string | undefined {
  const { kind, thread, startNs } = trace.spans;
  const paths = kind[span] === spanCode.request ? (pathsOf(trace).get(thread[span]) ?? []) : [];
  const path = paths.at(countBefore(paths.length, (at) => paths[at].requestNs < startNs.at(span) - roundingNs));
  return path !== undefined && path.requestNs <= startNs.at(span) + roundingNs ? path.route : undefined;
}
