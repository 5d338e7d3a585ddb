// Sends spans to a receiver of OTLP/HTTP, as protobuf with gzip, with the retries that the specification prescribes.

import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { objectIn, textIn } from '../../interchange/import/jsonObjects.ts';
import type { OtlpBatch } from '../../interchange/otlp.ts';
import { decodeProtobuf, encodeRequest } from '../../interchange/otlpProtobuf.ts';
import { attempt } from '../../model/attempt.ts';
import { cleanText } from '../../model/texts/cleanText.ts';

export interface Receiver {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Default: a real wait. */
  readonly wait?: (ms: number) => Promise<unknown>;
}

export interface Delivered {
  accepted: number;
  /** By the receiver, in a partial success. */
  rejected: number;
  /** After a failure, no further batch is sent. */
  unsent: number;
  /** What the receiver has said, and why sending has failed. */
  readonly problems: Set<string>;
}

type Answer = { readonly partialSuccess: unknown } | { readonly problem: string; readonly isTransient: boolean; readonly afterMs?: number };

const transientStatuses: readonly number[] = [429, 502, 503, 504];
const maxAttempts = 5;
const firstDelayMs = 500;
const maxDelayMs = 60_000;
const timeoutMs = 10_000;
const maxAnswerBytes = 4 << 20;

/** One batch at a time. Never rejects because of the receiver. */
export async function sendOtlp(batches: Iterable<OtlpBatch>, receiver: Receiver): Promise<Delivered> {
  const result: Delivered = { accepted: 0, rejected: 0, unsent: 0, problems: new Set() };
  for (const { request, spans } of batches) {
    const answer = result.unsent > 0 ? null : await postWithRetries(gzipSync(encodeRequest(request)), receiver);
    if (answer === null || 'problem' in answer) {
      result.unsent += spans;
      if (answer !== null) result.problems.add(answer.problem);
      continue;
    }
    // A partial success must not be retried. Without rejected spans, its message is a warning.
    const { rejectedSpans = 0, errorMessage } = objectIn(answer.partialSuccess);
    const rejected = Math.min(spans, Math.max(0, Number(rejectedSpans) || 0));
    result.rejected += rejected;
    result.accepted += spans - rejected;
    if (errorMessage && result.problems.size < 5) result.problems.add(textIn(errorMessage).slice(0, 200));
  }
  return result;
}

async function postWithRetries(body: Uint8Array<ArrayBuffer>, receiver: Receiver): Promise<Answer> {
  for (let attempts = 1; ; attempts++) {
    const answer = await post(body, receiver);
    if (!('problem' in answer) || !answer.isTransient) return answer;
    const delayMs = answer.afterMs ?? firstDelayMs * 2 ** (attempts - 1) * (0.8 + 0.4 * Math.random());
    if (delayMs > maxDelayMs) return { ...answer, problem: `${answer.problem}; it asks to wait ${Math.round(delayMs / 1000)} s` };
    if (attempts === maxAttempts) return { ...answer, problem: `${answer.problem}, after ${attempts} attempts` };
    await (receiver.wait?.(delayMs) ?? sleep(delayMs));
  }
}

async function post(body: Uint8Array<ArrayBuffer>, { url, headers }: Receiver): Promise<Answer> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { ...headers, 'content-type': 'application/x-protobuf', 'content-encoding': 'gzip' },
      body,
      // The headers can hold a key, which is only for this address.
      redirect: 'manual',
      signal: AbortSignal.timeout(timeoutMs),
    });
    const bytes = await readLimited(response);
    const type = response.headers.get('content-type')?.toLowerCase() ?? '';
    if (response.ok && type.startsWith('text/html')) return { problem: 'expected an OTLP response, found a web page', isTransient: false };
    if (response.ok) return { partialSuccess: partialSuccessIn(bytes, type) };
    const message = errorMessageIn(bytes).slice(0, 200);
    const after = response.headers.get('retry-after') ?? '';
    const afterMs = /^\d+$/.test(after) ? Number(after) * 1000 : Math.max(0, Date.parse(after) - Date.now());
    const problem = `HTTP ${response.status}${message && `: ${message}`}`;
    return { problem, isTransient: transientStatuses.includes(response.status), ...(afterMs >= 0 && { afterMs }) };
  } catch (error) {
    const { name, cause } = error as Error;
    const { code, message } = objectIn(cause);
    const problem =
      name === 'TimeoutError' ? `no response within ${timeoutMs / 1000} s` : textIn(code ?? message) || 'the request has failed';
    return { problem, isTransient: true };
  }
}

/** The message of a `Status`, which a receiver or a proxy before it may send as JSON or plain text, whatever the encoding of the request. */
function errorMessageIn(bytes: Uint8Array): string {
  const status = attempt((): unknown => JSON.parse(new TextDecoder().decode(bytes))) ?? attempt(() => decodeProtobuf(bytes, 'Status'));
  const { message, error } = objectIn(status);
  return textIn(message ?? objectIn(error).message ?? error) || plainTextIn(bytes);
}

/** The text in one line. Empty for binary data, markup and JSON objects. */
function plainTextIn(bytes: Uint8Array): string {
  const text = cleanText(new TextDecoder().decode(bytes)).trim();
  return /^[<{]|\ufffd/.test(text) ? '' : text.replaceAll(/\s+/g, ' ');
}

/** A receiver should answer in the encoding of the request, but a rejection must not pass for a success if it does not. */
function partialSuccessIn(bytes: Uint8Array, type: string): unknown {
  if (bytes.length === 0) return undefined;
  const answer =
    attempt((): unknown => JSON.parse(new TextDecoder().decode(bytes))) ??
    (/json|^text/.test(type) ? undefined : attempt(() => decodeProtobuf(bytes, 'Response')));
  if (typeof answer !== 'object' || answer === null || Array.isArray(answer))
    return { errorMessage: 'its response cannot be read, so it may have rejected some' };
  const { partialSuccess, partial_success } = objectIn(answer);
  // The names of the fields in the definition are valid in JSON too.
  const { rejected_spans: rejectedSpans, error_message: errorMessage, ...fields } = objectIn(partialSuccess ?? partial_success);
  return { rejectedSpans, errorMessage, ...fields };
}

async function readLimited({ body }: Response): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of body ?? []) {
    length += part.length;
    if (length > maxAnswerBytes) break;
    parts.push(part);
  }
  return Buffer.concat(parts);
}
