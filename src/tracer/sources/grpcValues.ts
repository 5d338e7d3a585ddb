// Reads the fields of `--message-fields` from the messages of `@grpc/grpc-js` before they are serialized, because their bytes have no names.

import { apply, getPrototypeOf, SafeWeakMap } from '../base/intrinsics.ts';
import { exportsOf } from '../base/loadedExports.ts';
import { type Observer, observe } from '../base/patch.ts';
import { dataProperty, definerOf, isObject } from '../base/properties.ts';
import { makeRoom } from '../base/refusals.ts';
import type { LoadTriggers } from '../loading/loadTriggers.ts';

const part = 'the values of gRPC';
/** The package loads this file after those that are observed. */
const lateFile = /\/@grpc\/grpc-js\/build\/src\/status-builder\.js$/;
const send = 'sendMessageWithContext';
const frameHeaderBytes = 5;
const maxRequests = 1000;
const maxRequestBytes = 16_384;
const { toString: bytesToText } = Buffer.prototype;

export interface GrpcStreams {
  /** Empty if the stream is no call of gRPC. */
  pathOf(stream: object): string;
  /** The stream has sent its header, and now sends a request with these values. */
  onRequest(stream: object, values: string): void;
}

/** @returns by stream of a server: the values of its answer as JSON */
export function followGrpcValues(
  triggers: LoadTriggers,
  valuesOf: (message: unknown) => string,
  streams: GrpcStreams,
): WeakMap<object, string> {
  const answers = new SafeWeakMap<object, string>();
  triggers.add(part, lateFile, (url) => {
    const fileOf = (name: string) => exportsOf<Record<string, { readonly prototype: object }>>(new URL(`${name}.js`, url).href);
    observe(part, fileOf('server-interceptors')?.BaseServerInterceptingCall?.prototype, 'sendMessage', {
      before(call, args) {
        const [stream, type] = [dataProperty(call, 'stream'), dataProperty(dataProperty(call, 'handler'), 'type')];
        if (isObject(stream) && (type === 'unary' || type === 'clientStream')) answers.set(stream, valuesOf(args[0]));
      },
    });
    const { onCall, onSerialized, onFramed } = createRequestObservers(valuesOf, streams);
    observe(part, fileOf('client-interceptors'), 'getInterceptingCall', onCall);
    observe(part, fileOf('resolving-call')?.ResolvingCall?.prototype, send, onSerialized);
    observe(part, fileOf('subchannel-call')?.Http2SubchannelCall?.prototype, send, onFramed);
  });
  return answers;
}

/** A request is copied on its way to a stream, so it is known there by its method and its bytes. */
function createRequestObservers(
  valuesOf: (message: unknown) => string,
  streams: GrpcStreams,
): Record<`on${'Call' | 'Serialized' | 'Framed'}`, Observer> {
  const requests = new Map<string, { readonly values: string; waiting: number }>();
  let current = '';
  const onMessage: Observer = {
    before(call, args) {
      current = dataProperty(dataProperty(call, 'methodDefinition'), 'requestStream') ? '' : valuesOf(args[1]);
    },
    after() {
      current = '';
    },
  };
  return {
    onCall: {
      after(_exports, _args, outermost) {
        let call = outermost;
        while (isObject(dataProperty(call, 'nextCall'))) call = dataProperty(call, 'nextCall');
        if (dataProperty(call, 'methodDefinition')) observe(part, definerOf(getPrototypeOf(call), send), send, onMessage);
      },
    },
    onSerialized: {
      before(call, args) {
        const key = keyOf(dataProperty(call, 'method'), args[1], 0);
        if (key === '' || current === '') return;
        makeRoom(requests, maxRequests, 'details');
        requests.set(key, { values: current, waiting: (requests.get(key)?.waiting ?? 0) + 1 });
      },
    },
    onFramed: {
      before(call, args) {
        const stream = dataProperty(call, 'http2Stream') as object;
        const key = keyOf(streams.pathOf(stream), args[1], frameHeaderBytes);
        const request = requests.get(key);
        if (request === undefined) return;
        if (--request.waiting === 0) requests.delete(key);
        streams.onRequest(stream, request.values);
      },
    },
  };
}

function keyOf(path: unknown, bytes: unknown, start: number): string {
  const isKept = typeof path === 'string' && ArrayBuffer.isView(bytes) && bytes.byteLength - start <= maxRequestBytes;
  return isKept ? `${path} ${apply(bytesToText, bytes, ['latin1', start])}` : '';
}
