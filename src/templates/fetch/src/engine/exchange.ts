// One request, which always ends with exactly one answer: within its deadline, and within its limits of size.

import type { Dispatcher } from 'undici';
import { statusOfProxy } from '../features/proxy.ts';
import { readQuota } from '../features/quota.ts';
import { type Outcome, outcomeOfError, outcomeOfStatus } from '../outcomes.ts';
import type { Settings } from '../settings.ts';
import { type Answer, failure, type Headers, header } from './answer.ts';
import { Body, decompress, emptyBody } from './body.ts';
import type { Call } from './call.ts';
import type { Connection } from './connections.ts';

/** Uses the callbacks of undici, which need no promise and no stream. */
export class Exchange implements Dispatcher.DispatchHandler {
  readonly #connection: Connection;
  readonly #settings: Settings;
  readonly #body = new Body();
  #onAnswer: ((answer: Answer) => void) | undefined;
  #status: number | null = null;
  #headers: Headers = {};
  #isHead = false;
  /** Whether the server can have seen the request. */
  isSent = false;

  constructor(connection: Connection, settings: Settings, onAnswer: (answer: Answer) => void) {
    this.#connection = connection;
    this.#settings = settings;
    this.#onAnswer = onAnswer;
  }

  send({ entry, path, body, spentMs }: Call, headers: Record<string, string>): void {
    const { deadlineMs } = this.#settings;
    // A timeout for silence would not stop a server that sends one byte per second.
    this.#connection.setDeadline(Math.max(1, deadlineMs - spentMs), () => this.#abort('timeout', `not complete after ${deadlineMs} ms`));
    this.#isHead = entry.method === 'HEAD';
    try {
      const { client, origin } = this.#connection;
      client.dispatch({ origin, method: entry.method ?? 'GET', path, headers, body: body ?? null }, this);
    } catch (error) {
      queueMicrotask(() => this.onResponseError(undefined, error as Error));
    }
  }

  onRequestStart(): void {
    this.isSent = true;
  }

  onResponseStart(_: unknown, status: number, headers: Headers): void {
    this.#status = status;
    this.#headers = headers;
    if (!this.#isHead) this.#checkSize(Number(headers['content-length']));
  }

  onResponseData(_: unknown, chunk: Buffer): void {
    this.#body.append(chunk);
    this.#checkSize(this.#body.length);
  }

  onResponseEnd(): void {
    const encoding = this.#headers['content-encoding']?.toString().toLowerCase();
    if (!encoding || encoding === 'identity' || this.#body.length === 0) this.#complete(this.#body.bytes);
    else void this.#decode(encoding);
  }

  onResponseError(_: unknown, error: NodeJS.ErrnoException): void {
    const refusal = statusOfProxy(error);
    if (refusal === undefined) return this.#abort(outcomeOfError(error), error.message || String(error.code));
    this.#status = refusal;
    this.#abort(outcomeOfStatus(refusal, false), `the proxy responded with status ${refusal}`);
  }

  async #decode(encoding: string): Promise<void> {
    this.#connection.onDeadline = undefined;
    const [status, max] = [this.#status!, this.#settings.maxDecodedBytes];
    const body = await decompress(this.#body.bytes, encoding, max).catch((error: Error) => error);
    if (!(body instanceof Error)) this.#complete(body);
    else if (status >= 300) this.#complete(emptyBody);
    else if (body instanceof RangeError) this.#end(failure('tooLarge', `more than ${max} bytes after decompression`, status));
    else this.#end(failure('badResponse', `${encoding}: ${body.message}`, status));
  }

  #complete(body: Buffer): void {
    const [status, headers] = [this.#status!, this.#headers];
    const outcome = outcomeOfStatus(status, status === 403 && ('retry-after' in headers || readQuota(headers)?.remaining === 0));
    this.#end({ outcome, status, error: null, headers, contentType: header(headers, 'content-type') ?? null, body });
  }

  #checkSize(bytes: number): void {
    if (bytes > this.#settings.maxBytes) this.#abort('tooLarge', `more than ${this.#settings.maxBytes} bytes`);
  }

  #abort(outcome: Outcome, error: string): void {
    if (this.#onAnswer === undefined) return;
    this.#connection.isBroken = true;
    this.#end(failure(outcome, error, this.#status));
  }

  #end(answer: Answer): void {
    const onAnswer = this.#onAnswer;
    if (onAnswer === undefined) return;
    this.#onAnswer = this.#connection.onDeadline = undefined;
    onAnswer(answer);
  }
}
