// Records where HTTP messages start in a socket's stream, and their names: `GET /item/17`, `200 for GET /item/17`, without query strings.

import { codeOf, type HttpMark, httpMarks } from '../../../model/vocabulary.ts';
import type { ResponseFacts } from '../../../model/wire/responses.ts';
import { responseTo, sequels } from '../../../model/wire/responses.ts';
import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { ProxyLinks } from './proxyLinks.ts';
import type { Stream } from './stream.ts';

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

interface NamedExchange {
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly status: number;
  readonly request: string;
  readonly response: ResponseFacts;
}

/**
 * A node:http socket sends one message at a time, so a message starts at the first write after its header was created.
 * Bytes received since the previous message are the response to that message or, at a server, the request being answered.
 */
export class HttpNames {
  readonly #recorder: Recorder;
  readonly #proxies: ProxyLinks;
  /** The last exchange of a server, because building and flattening its two names takes longer than recording them. */
  #last: NamedExchange | undefined;

  constructor(recorder: Recorder, proxies: ProxyLinks) {
    this.#proxies = proxies;
    this.#recorder = recorder;
  }

  /** To be called before a write is recorded. All records here use `timeNs`, because a later time would delay those that follow. */
  writing(stream: Stream, start: number, timeNs: number): void {
    // After a change of the protocol, this write can be the first activity since the response was parsed.
    this.read(stream, timeNs);
    const message = outgoingMessage(stream);
    if (message === undefined || message === stream.httpMessage || message._headerSent !== true) return;
    stream.httpMessage = message;
    stream.isResponseNamed = false;
    if (message.statusCode !== undefined) {
      const { request, response } = this.#nameExchange(message.req?.method, urlOf(message.req), message.statusCode);
      // Pipelined requests arrive together, and only the offset of the first one is known.
      if (stream.read > stream.responseStart)
        recordHttp(this.#recorder, timeNs, stream.endpoint, 'requestReceived', stream.responseStart, request);
      recordHttp(this.#recorder, timeNs, stream.endpoint, 'responseSent', start, response);
      this.#proxies.responseSent(message.req!, message.statusCode, stream, start);
    } else {
      recordHttp(this.#recorder, timeNs, stream.endpoint, 'requestSent', start, `${message.method} ${withoutQuery(message.path)}`);
      this.#proxies.requestSent(message, message._header, stream, start);
    }
    stream.responseStart = stream.read;
  }

  #nameExchange(method: string | undefined, url: string | undefined, status: number): NamedExchange {
    const last = this.#last;
    if (last !== undefined && last.url === url && last.method === method && last.status === status) return last;
    const request = `${method} ${withoutQuery(url)}`;
    this.#last = { method, url, status, request, response: responseTo(request, status) };
    return this.#last;
  }

  /** Called at every activity on the stream. Names the response to the last request, if its header has arrived. */
  read(stream: Stream, timeNs: number): void {
    const message = stream.httpMessage as OutgoingMessage | undefined;
    const status = message?.res?.statusCode;
    if (status === undefined || stream.isResponseNamed) return;
    stream.isResponseNamed = true;
    const request = `${message?.method} ${withoutQuery(message?.path)}`;
    const protocol = status === 101 ? upgradeOf(message?.res?.rawHeaders) : '';
    recordHttp(this.#recorder, timeNs, stream.endpoint, 'responseReceived', stream.responseStart, responseTo(request, status, protocol));
  }
}

/** `message`: a response, or the name of a request. */
export function recordHttp(
  recorder: Recorder,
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
export function upgradeOf(headers: readonly unknown[] = []): string {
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

/** The path without the query string and the fragment. */
export function withoutQuery(path = ''): string {
  const query = path.indexOf('?');
  const start = query < 0 ? path : path.slice(0, query);
  const fragment = start.indexOf('#');
  return fragment < 0 ? start : start.slice(0, fragment);
}
