// Records HTTP/2 streams: requests and responses from their headers, and bodies from the bytes of the stream's handle.

import type { HttpMark } from '../../../model/vocabulary.ts';
import type { ResponseFacts } from '../../../model/wire/responses.ts';
import { responseTo } from '../../../model/wire/responses.ts';
import { dataProperty, getSymbolProperty, ownerOf } from '../../base/properties.ts';
import type { LoadTriggers } from '../../loading/loadTriggers.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';
import { followGrpcValues } from '../../sources/grpcValues.ts';
import { Connection } from '../requests/connection.ts';
import { noPorts } from './endpoints.ts';
import { recordHttp, withoutQuery } from './httpNames.ts';
import { grpcAnswerOf, grpcMethodOf } from './names/grpcNames.ts';
import type { MessageNames } from './names/messageNames.ts';
import { namesOf } from './names/naming.ts';
import { nameInValue } from './names/valueNames.ts';
import { type SendSites, sendSitesOf } from './sendSites.ts';
import { tcpIdentity } from './socketIdentity.ts';
import type { Stream, StreamHandle } from './stream.ts';
import type { Streams } from './streams.ts';
import { streamsOf } from './streams.ts';
import { recordTlsSession } from './tlsSession.ts';

/** The fields used of Node's Http2Stream. */
interface Http2Stream {
  readonly id?: number;
  readonly session?: object;
}

/** A flag and a length precede each message of gRPC. */
const grpcPrefixBytes = 5;

export const http2Messages: Feature = {
  name: 'the messages of HTTP2',
  level: 'watch',
  start(tracer) {
    const streams = streamsOf(tracer);
    const sites = sendSitesOf(tracer);
    const names = new Http2Names(streams, tracer.recorder, namesOf(tracer), sites);
    if (tracer.contract.valueFields && tracer.loading) names.followValues(tracer.loading.triggers);
    return {
      http2Consuming(socket) {
        addressesOf(socket as StreamHandle);
        // From then on, the streams of the session are recorded instead of its socket.
        if (streams.of(socket) !== undefined) streams.unfollow(streams.of(socket)!);
      },
      http2StreamCreated: (handle, asyncId) => streams.follow(handle as StreamHandle, asyncId),
      http2Headers: (stream, headers, mark) =>
        mark.startsWith('request') ? names.onRequest(stream, headers, mark) : names.onResponse(stream, headers, mark),
      streamRequestReceived({ stream }) {
        const followed = streams.of(getSymbolProperty(stream, 'kHandle') as object);
        if (followed !== undefined) followed.beforeCallback = () => claimStream(tracer.recorder, stream);
      },
      http2RequestPutOff: (stream) => sites.keep(stream, sites.current('request')),
      http2TrailersSending: (handle) => names.onTrailers(handle),
      http2StreamDestroying(handle) {
        const stream = streams.of(handle);
        if (stream === undefined) return;
        names.onEnd(stream);
        streams.closing(stream, false);
      },
    };
  },
};

/** The handle of a stream is older than its request, so its callbacks would not work for that. */
function claimStream(recorder: Recorder, stream: object): void {
  const request = Connection.requestOf(stream);
  if (request !== undefined) recorder.observe('claim', 0, { activity: request.id, claim: 'scope' }, true);
}

/** Names the messages of HTTP/2 streams. */
class Http2Names {
  readonly #streams: Streams;
  readonly #recorder: Recorder;
  readonly #sites: SendSites;
  readonly #requests = new WeakMap<object, string>();
  readonly #names: MessageNames | undefined;
  /** By stream of gRPC: the method. */
  readonly #methods = new WeakMap<object, string>();
  /** By stream of a server: when it has sent its response, and how many bytes an empty one has. */
  readonly #responses = new WeakMap<Stream, { readonly sentNs: number; readonly emptyBytes: number }>();
  #answers: WeakMap<object, string> | undefined;

  constructor(streams: Streams, recorder: Recorder, names: MessageNames | undefined, sites: SendSites) {
    this.#sites = sites;
    this.#names = names;
    this.#streams = streams;
    this.#recorder = recorder;
  }

  followValues(triggers: LoadTriggers): void {
    const names = this.#names;
    if (names === undefined) return;
    const valuesOf = (message: unknown): string => {
      nameInValue(message, names);
      return names.takeValues();
    };
    this.#answers = followGrpcValues(triggers, valuesOf, {
      pathOf: (stream) => (this.#methods.has(stream) ? this.#requests.get(stream)!.slice('POST '.length) : ''),
      onRequest: (stream, values) => {
        const endpoint = this.#streams.of(getSymbolProperty(stream, 'kHandle') as object)?.endpoint ?? 0;
        if (endpoint !== 0) this.#name(this.#methods.get(stream)!, endpoint, values);
      },
    });
  }

  onRequest(stream: Http2Stream, headers: unknown, mark: HttpMark): void {
    const name = requestName(headers);
    this.#requests.set(stream, name);
    const method = grpcMethodOf(headers);
    if (method !== '') this.#methods.set(stream, method);
    this.#recordMessage(stream, mark, name, method);
  }

  onResponse(stream: Http2Stream, headers: unknown, mark: HttpMark): void {
    const status = dataProperty(headers, ':status');
    const response = responseTo(this.#requests.get(stream) ?? '', Number(status));
    const method = this.#methods.get(stream);
    this.#recordMessage(stream, mark, response, method === undefined ? '' : grpcAnswerOf(method, headers, `${response.status}`));
  }

  /** The status of gRPC usually follows the answer, in the trailers. */
  onTrailers(handle: object): void {
    const stream = ownerOf(handle) as object;
    const method = this.#methods.get(stream);
    const endpoint = this.#streams.of(handle)?.endpoint ?? 0;
    if (method !== undefined && endpoint !== 0)
      this.#name(grpcAnswerOf(method, getSymbolProperty(stream, 'sent-trailers'), ''), endpoint, this.#answers?.get(stream));
  }

  onEnd(stream: Stream): void {
    const response = this.#responses.get(stream);
    if (response?.emptyBytes === stream.handle.bytesWritten) this.#recorder.observe('emptyAnswer', 0, { sentNs: response.sentNs });
  }

  #name(name: string, endpoint: number, values = ''): void {
    if (name === '' || this.#names === undefined) return;
    this.#recorder.observe('messageName', 0, { name: this.#recorder.intern(name), end: 0, origin: 'protocol', values, endpoint }, true);
  }

  /** `ownName`: that of gRPC, or empty. */
  #recordMessage(stream: Http2Stream, mark: HttpMark, message: ResponseFacts | string, ownName: string): void {
    const followedStream = this.#followedStream(stream);
    if (followedStream === undefined) return;
    const time = this.#recorder.now();
    const { endpoint } = followedStream;
    if (mark.endsWith('Sent')) this.#recorder.begin().send(time, endpoint, 0, noPorts);
    else this.#recorder.begin().receive(time, endpoint, 0, noPorts);
    recordHttp(this.#recorder, time, endpoint, mark, 0, message);
    if (mark.endsWith('Sent')) this.#sites.record(this.#sites.take(stream) || this.#sites.current('stream'));
    if (mark.endsWith('Sent')) this.#name(ownName, 0);
    if (mark === 'responseSent' && this.#names !== undefined && this.#recorder.hasFullDetail)
      this.#responses.set(followedStream, { sentNs: time, emptyBytes: this.#methods.has(stream) ? grpcPrefixBytes : 0 });
    // Node.js passes on a body that was written before the connection, and only then reports the request.
    if (mark === 'requestSent') this.#streams.wroteEarlier(followedStream, time);
  }

  #followedStream(stream: Http2Stream): Stream | undefined {
    const handle = getSymbolProperty(stream, 'kHandle');
    const followedStream = typeof handle === 'object' && handle !== null ? this.#streams.of(handle) : undefined;
    if (followedStream === undefined) return undefined;
    const socket = followedStream.identity === null ? socketOf(stream) : undefined;
    const key = socket === undefined ? null : keyOf(stream, socket);
    if (key !== null) this.#streams.identify(followedStream, { transport: 'http2', key });
    if (!this.#streams.ensureIdentified(followedStream)) return undefined;
    if (socket !== undefined) recordTlsSession(this.#recorder, followedStream.endpoint, socket);
    // The first stream stands for its connection.
    if (socket !== undefined && stream.id === 1) this.#streams.recordHandle(followedStream.endpoint, socket);
    return followedStream;
  }
}

function socketOf({ session }: Http2Stream): StreamHandle | undefined {
  const socket = session && getSymbolProperty(session, 'socket');
  return (socket as { readonly _handle?: StreamHandle | null } | undefined)?._handle ?? undefined;
}

/** `<local address>><peer address> <stream id>`; null if the connection's socket has no addresses. */
function keyOf({ id }: Http2Stream, socket: StreamHandle): string | null {
  const addresses = addressesOf(socket);
  return addresses !== undefined && id !== undefined ? `${addresses} ${id}` : null;
}

const addressesBySocket = new WeakMap<object, string>();

/** They are kept, because a socket forgets its peer when that is killed, and can still read the requests that it has sent. */
function addressesOf(socket: StreamHandle): string | undefined {
  const addresses = addressesBySocket.get(socket) ?? tcpIdentity(socket, 'tcp')?.key;
  if (addresses !== undefined) addressesBySocket.set(socket, addresses);
  return addresses;
}

function requestName(headers: unknown): string {
  const method = dataProperty(headers, ':method');
  const path = dataProperty(headers, ':path');
  return `${typeof method === 'string' ? method : 'GET'} ${withoutQuery(typeof path === 'string' ? path : '/')}`;
}
