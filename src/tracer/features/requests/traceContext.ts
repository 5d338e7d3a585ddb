// Finds the id of the distributed trace that a request belongs to. No other part of a header is recorded.

import { isTraceId } from '../../../model/contract/traceId.ts';
import { dataProperty } from '../../base/properties.ts';
import type { ServedExchange } from '../../resources/httpMessages.ts';

/** W3C Trace Context, section 3.2. Only later versions than 00 may have further fields. */
const traceparent = /^(?!ff)[0-9a-f]{2}-([0-9a-f]{32}-(?!0{16})[0-9a-f]{16})-[0-9a-f]{2}(?:$|(?<!^00.{53})-)/;
const headerName = 'traceparent';
const headerLine = /\r\ntraceparent: *([^\r]*)/i;
const traceIdLength = 32;

const apiKey = Symbol.for('opentelemetry.js.api.1');
/** OpenTelemetry's HTTP instrumentation keeps the span of the request under this key, also while other spans are active. */
const requestKey = Symbol.for('OpenTelemetry SDK Context Key RPC_METADATA');

interface OpenTelemetry {
  readonly context?: { active(): { getValue(key: symbol): { readonly span?: Span } | undefined } };
}

interface Span {
  readonly attributes?: Readonly<Record<string, unknown>>;
  spanContext(): { readonly traceId: unknown };
}

/** To be called when the response has been sent. Returns '' if there is no id. Never throws. */
export function traceIdOf(request: ServedExchange['request']): string {
  try {
    const id = fromOpenTelemetry(request) ?? parentInRawHeaders(request.rawHeaders)?.slice(0, traceIdLength);
    return isTraceId(id) ? id : '';
  } catch {
    return '';
  }
}

/** As {@link parentInRawHeaders}, for the text of a request's header. */
export function parentInHeader(header: string): string | undefined {
  const value = headerLine.exec(header)?.[1];
  return value === undefined ? undefined : traceparent.exec(value)?.[1];
}

/** The trace id and the parent id, with a dash between them. `request.headers` is not used, because it is created at its first use. */
export function parentInRawHeaders(rawHeaders: readonly string[]): string | undefined {
  for (let at = 0; at < rawHeaders.length; at += 2) {
    const name = rawHeaders[at]!;
    if (name.length === headerName.length && name.toLowerCase() === headerName) return traceparent.exec(rawHeaders[at + 1]!)?.[1];
  }
  return undefined;
}

function fromOpenTelemetry(request: ServedExchange['request']): unknown {
  const span = (globalThis as { [apiKey]?: OpenTelemetry })[apiKey]?.context?.active().getValue(requestKey)?.span;
  const attributes = span?.attributes;
  if (attributes === undefined) return undefined;
  // The context is that of another request if that one has sent this response, as when requests are answered in batches.
  const peer = dataProperty(request.socket, '_peername');
  const isSame = (name: string, oldName: string, key: string): boolean => {
    const value = attributes[name] ?? attributes[oldName];
    return value !== undefined && value === dataProperty(peer, key);
  };
  const isOwn = isSame('network.peer.port', 'net.peer.port', 'port') && isSame('network.peer.address', 'net.peer.ip', 'address');
  return isOwn ? span!.spanContext().traceId : undefined;
}
