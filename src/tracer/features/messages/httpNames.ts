// Records where HTTP messages start in a socket's stream, and their names: `GET /item/17`, `200 for GET /item/17`, without query strings.

import { maskUrls } from '../../../model/texts/secrets.ts';
import { codeOf, type HttpMark, httpMarks } from '../../../model/vocabulary.ts';
import type { ResponseFacts } from '../../../model/wire/responses.ts';
import { responseTo, sequels } from '../../../model/wire/responses.ts';
import { subscribe } from '../../base/guard.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { MessageRecorder } from './messageRecorder.ts';
import type { Stream, StreamListener, Streams } from './streams.ts';

interface IncomingRequest {
  readonly method?: string;
  readonly url?: string;
}

/** The fields used of Node's ClientRequest and ServerResponse while a socket sends them. */
interface OutgoingMessage {
  readonly _header?: string | null;
  readonly _headerSent?: boolean;
  readonly method?: string;
  readonly path?: string;
  readonly statusCode?: number;
  readonly req?: IncomingRequest;
  readonly res?: { readonly statusCode?: number; readonly rawHeaders?: readonly string[] } | null;
}

interface Answered {
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly status: number;
  readonly request: string;
  readonly response: ResponseFacts;
}

/** The fields used of undici's sockets. */
interface Socket {
  readonly _handle?: object;
  readonly bytesWritten: number;
  readonly localAddress?: string;
  readonly localPort?: number;
}

/** `request`: the object that stands for it in node:http or undici. `offset`: of the first byte. */
export interface HttpListener {
  /** `header`: the request line and the fields. */
  requestSent(request: object, header: unknown, stream: Stream, offset: number): void;
  responseSent(request: object, status: number, stream: Stream, offset: number): void;
  /** Its header has been parsed. Only for undici. */
  responseReceived(request: object, status: number, stream: Stream): void;
  /** Its last byte has been parsed. Only for undici. */
  responseEnded(request: object, stream: Stream): void;
}

/**
 * A node:http socket sends one message at a time, so a message starts at the first write after its header was created.
 * Bytes received since the previous message are the response to that message or, at a server, the request being answered.
 */
export class HttpNames implements StreamListener {
  readonly #recorder: MessageRecorder;
  readonly #proxies: HttpListener;
  /** The last exchange of a server, because building and flattening its two names takes longer than recording them. */
  #last: Answered | undefined;

  constructor(recorder: MessageRecorder, proxies: HttpListener) {
    this.#proxies = proxies;
    this.#recorder = recorder;
  }

  writing(stream: Stream, start: number, timeNs: number): void {
    const message = outgoingMessage(stream);
    if (message === undefined || message === stream.httpMessage || message._headerSent !== true) return;
    this.read(stream, timeNs);
    stream.httpMessage = message;
    stream.isResponseNamed = false;
    if (message.statusCode !== undefined) {
      const { request, response } = this.#answered(message.req?.method, urlOf(message.req), message.statusCode);
      // Pipelined requests arrive together, and only the offset of the first one is known.
      if (stream.read > stream.responseStart) this.#name(stream, timeNs, 'requestReceived', stream.responseStart, request);
      this.#name(stream, timeNs, 'responseSent', start, response);
      this.#proxies.responseSent(message.req!, message.statusCode, stream, start);
    } else {
      this.#name(stream, timeNs, 'requestSent', start, `${message.method} ${withoutSecrets(message.path)}`);
      this.#proxies.requestSent(message, message._header, stream, start);
    }
    stream.responseStart = stream.read;
  }

  #answered(method: string | undefined, url: string | undefined, status: number): Answered {
    const last = this.#last;
    if (last !== undefined && last.url === url && last.method === method && last.status === status) return last;
    const request = `${method} ${withoutSecrets(url)}`;
    this.#last = { method, url, status, request, response: responseTo(request, status) };
    return this.#last;
  }

  /** Called at every activity on the stream. Names the response to the last request, if its header has arrived. */
  read(stream: Stream, timeNs: number): void {
    const message = stream.httpMessage as OutgoingMessage | undefined;
    const status = message?.res?.statusCode;
    if (status === undefined || stream.isResponseNamed) return;
    stream.isResponseNamed = true;
    const request = `${message?.method} ${withoutSecrets(message?.path)}`;
    const protocol = status === 101 ? upgradeOf(message?.res?.rawHeaders) : '';
    this.#name(stream, timeNs, 'responseReceived', stream.responseStart, responseTo(request, status, protocol));
  }

  #name(stream: Stream, timeNs: number, mark: HttpMark, offset: number, message: ResponseFacts | string): void {
    recordHttp(this.#recorder, timeNs, stream.endpoint, mark, offset, message);
  }

  /** undici, which implements `fetch`, reports its messages and their sockets on diagnostics channels. */
  listenToUndici(streams: Streams): void {
    const sockets = new WeakMap<object, Stream>();
    /** WebSocket upgrade requests by local address. */
    const webSocketRequests = new Map<string, { readonly stream: Stream; readonly request: string }>();
    subscribe('messages', 'undici:client:sendHeaders', ({ request, socket, headers }) => {
      const { _handle: handle, bytesWritten } = socket as Socket;
      const stream = handle && streams.of(handle);
      if (stream === undefined || !streams.ensureIdentified(stream)) return;
      const { method, path, upgrade } = request as { readonly method: string; readonly path: string; readonly upgrade?: unknown };
      sockets.set(request as object, stream);
      stream.responseStart = stream.read;
      const name = `${method} ${withoutSecrets(path)}`;
      this.#name(stream, this.#recorder.now(), 'requestSent', bytesWritten, name);
      this.#proxies.requestSent(request as object, headers, stream, bytesWritten);
      if (upgrade === 'websocket')
        webSocketRequests.set(addressOf((socket as Socket).localAddress, (socket as Socket).localPort), { stream, request: name });
    });
    subscribe('messages', 'undici:websocket:open', ({ address }) => {
      const { address: host, port } = address as { readonly address?: string; readonly port?: number };
      const upgradeRequest = webSocketRequests.get(addressOf(host, port));
      if (upgradeRequest === undefined) return;
      webSocketRequests.delete(addressOf(host, port));
      const { stream, request } = upgradeRequest;
      this.#name(stream, this.#recorder.now(), 'responseReceived', stream.responseStart, responseTo(request, 101, 'websocket'));
    });
    subscribe('messages', 'undici:request:headers', ({ request, response }) => {
      const stream = sockets.get(request as object);
      if (stream === undefined) return;
      const { statusCode, headers } = response as { readonly statusCode: number; readonly headers?: readonly unknown[] };
      const { method, path } = request as { readonly method: string; readonly path: string };
      const protocol = statusCode === 101 ? upgradeOf(headers) : '';
      const message = responseTo(`${method} ${withoutSecrets(path)}`, statusCode, protocol);
      this.#name(stream, this.#recorder.now(), 'responseReceived', stream.responseStart, message);
      this.#proxies.responseReceived(request as object, statusCode, stream);
    });
    subscribe('messages', 'undici:request:trailers', ({ request }) => {
      const stream = sockets.get(request as object);
      if (stream !== undefined) this.#proxies.responseEnded(request as object, stream);
    });
  }
}

/** Calls `listener` with the name of each request and response that node:http receives, before the program sees it. */
export function subscribeToHeaders(listener: (name: string) => void): void {
  subscribe('messages', 'http.server.request.start', ({ response }) => {
    const { req } = response as OutgoingMessage;
    listener(`${req?.method} ${withoutSecrets(urlOf(req))}`);
  });
  subscribe('messages', 'http.client.response.finish', ({ request }) => {
    const { method, path, res } = request as OutgoingMessage;
    listener(responseTo(`${method} ${withoutSecrets(path)}`, res?.statusCode ?? 0).name);
  });
}

function addressOf(host: string | undefined, port: number | undefined): string {
  return `${host}:${port}`;
}

/** `message`: a response, or the name of a request. */
export function recordHttp(
  recorder: MessageRecorder,
  timeNs: number,
  endpoint: number,
  mark: HttpMark,
  offset: number,
  message: ResponseFacts | string,
): void {
  const code = codeOf(httpMarks, mark);
  if (typeof message === 'string') return recorder.begin(message.length).http(timeNs, endpoint, code, offset, message, 0, 0);
  recorder.begin(message.name.length).http(timeNs, endpoint, code, offset, message.name, message.status, codeOf(sequels, message.sequel));
}

/** `headers`: names and values alternate. */
function upgradeOf(headers: readonly unknown[] = []): string {
  for (let index = 0; index + 1 < headers.length; index += 2) {
    const value = String(headers[index + 1]);
    if (String(headers[index]).toLowerCase() === 'upgrade' && /^[\w./-]+$/.test(value)) return value.toLowerCase();
  }
  return '';
}

function outgoingMessage(stream: Stream): OutgoingMessage | undefined {
  const owner = ownerOf(stream.handle) as { readonly _httpMessage?: OutgoingMessage | null } | undefined;
  return owner?._httpMessage ?? undefined;
}

/** Routers such as Express remove the matched part from `url`, and keep the complete one in `originalUrl`. */
function urlOf(request: IncomingRequest | undefined): string | undefined {
  const original = request !== undefined && 'originalUrl' in request ? dataProperty(request, 'originalUrl') : undefined;
  return typeof original === 'string' ? original : request?.url;
}

/** The path without the query string and the fragment. A request to a proxy has a complete URL, which can contain a password. */
export function withoutSecrets(path = ''): string {
  const query = path.indexOf('?');
  const start = query < 0 ? path : path.slice(0, query);
  const fragment = start.indexOf('#');
  return maskUrls(fragment < 0 ? start : start.slice(0, fragment));
}
