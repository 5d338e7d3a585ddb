// The server of the timeline protocol: exactly one response per request, even after errors.

import type { ChangeMessage, MessageTransport, ServiceMethod, ServiceRequest, ServiceResponse } from '../protocol/channel.ts';
import { checkRequest, requestId } from '../protocol/checkRequest.ts';
import type { LiveSource } from '../protocol/liveSource.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';

/**
 * Handles requests in order of arrival, and notifies the client of changes to a live trace.
 * @param open - creates a source from the bytes of a trace file; rejects if the file is not readable
 * @returns a function that stops the notifications, to be called when the client has closed
 */
export function serve(transport: MessageTransport, open: (bytes: ArrayBuffer) => Promise<TimelineSource | LiveSource>): () => void {
  let source: Promise<TimelineSource | LiveSource> | null = null;
  let unsubscribe: () => void = () => undefined;
  let isClosed = false;

  function requireSource(): Promise<TimelineSource | LiveSource> {
    if (source === null) throw new Error('no trace has been opened');
    return source;
  }

  async function execute(request: ServiceRequest): Promise<unknown> {
    if (request.method !== 'open') return callSource(await requireSource(), request);
    unsubscribe();
    const opening = open(request.parameters[0]);
    source = opening;
    const opened = await opening;
    // The client may have opened another trace meanwhile.
    if (source === opening && !isClosed && 'onChange' in opened)
      unsubscribe = opened.onChange((changed) => transport.post({ changed } satisfies ChangeMessage, []));
    return null;
  }

  async function respond(id: number, message: unknown): Promise<void> {
    const request = checkRequest(message);
    const ok = await execute(request);
    transport.post({ id, ok } satisfies ServiceResponse, transferredMethods.has(request.method) ? buffersOf(ok) : []);
  }

  transport.listen((message) => {
    const id = requestId(message);
    if (id === null) return;
    respond(id, message).catch((error: unknown) => {
      transport.post({ id, err: error instanceof Error ? error.message : String(error) } satisfies ServiceResponse, []);
    });
  });
  return () => {
    isClosed = true;
    unsubscribe();
  };
}

/** Methods whose result the server doesn't keep. Its buffers are transferred instead of copied. */
const transferredMethods: ReadonlySet<ServiceMethod> = new Set(['tile', 'firstTile', 'minimap']);

function callSource(source: TimelineSource | LiveSource, request: Exclude<ServiceRequest, { method: 'open' }>): Promise<unknown> {
  const methods: Partial<LiveSource> = source;
  const method = methods[request.method];
  if (method === undefined) throw new Error('this trace is not live');
  return Reflect.apply(method, source, request.parameters);
}

/** The buffers of all typed arrays in a result. */
function buffersOf(value: unknown): ArrayBuffer[] {
  if (ArrayBuffer.isView(value)) return value.buffer instanceof ArrayBuffer ? [value.buffer] : [];
  if (typeof value !== 'object' || value === null) return [];
  return [...new Set(Object.values(value).flatMap(buffersOf))];
}
