// TLS and HTTP/2 read and write their sockets in native code. For a simulated socket, they get a native stream that calls JavaScript.

import { intercept } from '../../tracer/base/patch.ts';
import type { Methods } from '../internals.ts';
import type { Stream, StreamHandle } from './stream.ts';
import type { StreamHandles } from './streamHandles.ts';
import type { NativeHandle, World } from './world.ts';

interface JsStream extends NativeHandle {
  readBuffer(bytes: Uint8Array): void;
  emitEOF(): void;
  finishWrite(request: object, status: number): void;
  finishShutdown(request: object, status: number): void;
}

type Class<Instance> = new () => Instance;

export function bridgeNativeReaders(world: World, handles: StreamHandles): void {
  const { binding } = world.internals;
  const { TCP } = binding('tcp_wrap') as Record<'TCP', Class<object>>;
  const { Pipe } = binding('pipe_wrap') as Record<'Pipe', Class<object>>;
  const streamOf = (handle: unknown): Stream | undefined =>
    handle instanceof TCP || handle instanceof Pipe ? handles.adopt(handle) : undefined;
  intercept(binding('tls_wrap'), 'wrap', (wrap, self, [handle, ...rest]) => {
    const stream = streamOf(handle);
    let wrapped: StreamHandle | undefined;
    wrapped = wrap.call(self, stream ? bridge(world, stream, () => wrapped!) : handle, ...rest) as StreamHandle;
    return wrapped;
  });
  const sessions = (binding('http2').Http2Session as Methods).prototype as object;
  const streams = new WeakMap<object, Stream | undefined>();
  intercept(sessions, 'consume', (consume, session, [handle]) => {
    const stream = streamOf(handle);
    streams.set(session, stream ?? streamOf((handle as Methods)._parent));
    streams.get(session)?.namer?.announce('');
    return consume.call(session, stream ? bridge(world, stream, () => stream.handle) : handle);
  });
  // The headers are one text, with a null character after each name and value.
  intercept(sessions, 'request', (request, session, args) => {
    const parts = String((args[0] as readonly unknown[])[0]).split('\0');
    const isGrpc = parts.some((part) => part.startsWith('application/grpc'));
    streams.get(session)?.namer?.announce(parts[parts.indexOf(':path') + 1] ?? '', isGrpc);
    return Reflect.apply(request, session, args);
  });
}

/** `ownerOf`: the handle whose socket learns of an error, which a stream of JavaScript can't pass on. */
function bridge(world: World, stream: Stream, ownerOf: () => StreamHandle): JsStream {
  const native = new (world.internals.binding('js_stream').JSStream as Class<JsStream>)();
  const read = (result: Uint8Array | number): void => {
    if (typeof result !== 'number') native.readBuffer(result);
    else if (result === world.errorOf('EOF')) native.emitEOF();
    else stream.read(ownerOf(), result);
  };
  stream.native = { inScope: world.scopeOf(native), read };
  const setReading = (reading: boolean): number => {
    stream.reading = reading;
    return 0;
  };
  return Object.assign(native, {
    isClosing: () => stream.isClosed,
    onreadstart: () => setReading(true),
    onreadstop: () => setReading(false),
    // What arrives after the native reader has left.
    onread: (buffer: ArrayBuffer | undefined) => stream.handle.onread(buffer),
    onwrite(request: object, buffers: readonly Uint8Array[]) {
      const finish = (status: number): void => native.finishWrite(request, status);
      const result = stream.write(Buffer.concat(buffers), finish);
      if (result !== 'later') stream.complete(finish, result);
      return 0;
    },
    onshutdown(request: object) {
      const finish = (status: number): void => native.finishShutdown(request, status);
      const error = stream.shutdown(finish);
      if (error !== 0) stream.complete(finish, error);
      return 0;
    },
  });
}
