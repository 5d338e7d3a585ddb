// One copy of a request, as its sender sees it. Its answer is kept, and can be passed on to the real client.

import type { ClientRequest, IncomingMessage, RequestOptions, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { hasErrors } from './graphqlBodies.ts';
import { after } from './realTimers.ts';

/** `stream`: the answer has started, but is too large or too slow to be kept. `unanswered`: it has not started in time. */
export type Ending = 'completed' | 'stream' | 'unanswered';

let sendRequest: (options: RequestOptions) => ClientRequest;

/** Call it at startup, before a library for mocks replaces that function. An import would load `node:http` too early for `Clocks`. */
export function captureHttpClient(): void {
  sendRequest = process.getBuiltinModule('node:http').request;
}

const maxKeptBytes = 4 << 20;
const maxBodyMs = 1000;
const maxAnswerMs = 10_000;
/** These are about one connection. RFC 9110, section 7.6.1. */
const connectionHeaders: readonly string[] = ['connection', 'keep-alive', 'transfer-encoding', 'expect'];

export class SentCopy {
  /** Write the body to it. */
  readonly request: ClientRequest;
  readonly ending: Promise<Ending>;
  /** Resolves when the answer has started, or the server has closed the connection without one. */
  readonly started: Promise<void>;
  #answer: IncomingMessage | undefined;
  readonly #chunks: Buffer[] = [];
  readonly #original: IncomingMessage;

  constructor(original: IncomingMessage, socket: Socket) {
    const { method, url, rawHeaders, headers } = original;
    this.#original = original;
    const isChunked = headers['transfer-encoding'] !== undefined;
    const framing = isChunked ? ['Transfer-Encoding', 'chunked'] : [];
    // Only HTTP/1.0 allows a request without a host.
    const host = headers.host === undefined ? ['Host', ''] : [];
    this.request = sendRequest({
      method,
      path: url,
      headers: [...withoutConnectionHeaders(rawHeaders), ...host, ...framing, 'Connection', 'close'],
      createConnection: () => socket,
      maxHeaderSize: maxKeptBytes,
    });
    this.started = new Promise((resolve) => this.request.once('response', () => resolve()).on('error', () => resolve()));
    this.ending = new Promise((resolve) => this.#keepAnswer(resolve));
  }

  /** Infinite without an answer. A result of GraphQL with errors counts as 400, and so does a batch of tRPC with some. */
  get effectiveStatus(): number {
    const status = this.#answer?.statusCode ?? Number.POSITIVE_INFINITY;
    return status === 207 || (status === 200 && hasErrors(Buffer.concat(this.#chunks))) ? 400 : status;
  }

  /** Sends the rest of the body, and the trailers. Call it when the original request has ended. */
  end(body?: Buffer): void {
    this.request.addTrailers(trailersOf(this.#original));
    this.request.end(body);
  }

  /** Call this once it has `started`. A connection that the server has cut is cut for the client too. */
  relayTo(response: ServerResponse): void {
    const answer = this.#answer;
    if (answer === undefined) return void response.destroy();
    answer.removeAllListeners('data');
    response.writeHead(answer.statusCode!, answer.statusMessage, withoutConnectionHeaders(answer.rawHeaders));
    const kept = Buffer.concat(this.#chunks);
    const addTrailers = (): void => response.addTrailers(trailersOf(answer));
    if (answer.readableEnded) {
      addTrailers();
      return void response.end(kept);
    }
    answer.once('end', addTrailers);
    response.flushHeaders();
    response.write(kept);
    pipeline(answer, response, () => {});
  }

  #keepAnswer(onEnding: (ending: Ending) => void): void {
    let cancelTimer = after(maxAnswerMs, () => onEnding('unanswered'));
    this.request.once('close', () => {
      cancelTimer();
      onEnding('completed');
    });
    this.request.once('response', (answer) => {
      this.#answer = answer;
      cancelTimer();
      cancelTimer = after(maxBodyMs, () => onEnding('stream'));
      let bytes = 0;
      answer.on('error', () => {});
      answer.on('data', (chunk: Buffer) => {
        this.#chunks.push(chunk);
        bytes += chunk.length;
        if (bytes <= maxKeptBytes) return;
        answer.pause();
        onEnding('stream');
      });
    });
  }
}

function trailersOf({ rawTrailers }: IncomingMessage): [string, string][] {
  return rawTrailers.flatMap((name, at): [string, string][] => (at % 2 === 0 ? [[name, rawTrailers[at + 1]!]] : []));
}

/** Both lists have a name and its value in turn. */
function withoutConnectionHeaders(rawHeaders: readonly string[]): string[] {
  const isKept = (_text: string, at: number): boolean => !connectionHeaders.includes(rawHeaders[at - (at % 2)]!.toLowerCase());
  return rawHeaders.filter(isKept);
}
