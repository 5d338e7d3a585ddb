// What a run fetches: numbered requests, grouped into ranges.

import { hash } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkHeaders } from './settings.ts';

/** What a generator can yield instead of a URL. A body that is not a string is sent as JSON. */
export interface Request {
  readonly url: string;
  readonly method?: string | undefined;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** Stored with the result, and exported. */
  readonly columns?: Readonly<Record<string, string>> | undefined;
}

/** A page after the first. */
export interface Page {
  readonly number: number;
  readonly url: string;
  /** Replaces the body of the first page. */
  readonly body?: string | undefined;
}

/** What a request and its result have in common. */
export interface Identity {
  /** The position in the input, from 1. */
  readonly line: number;
  readonly url: string;
  /** Undefined for GET. */
  readonly method?: string | undefined;
  /** Of the body of the request, and of its key if only its headers tell it from others. */
  readonly bodyHash?: string | undefined;
  readonly page?: Page | undefined;
  readonly columns?: Request['columns'];
}

export interface Entry extends Identity {
  readonly body?: string | undefined;
  readonly headers?: Request['headers'];
}

export type Range = readonly Entry[];
export type Ranges = AsyncIterable<Range>;

export interface Input {
  readonly ranges: Ranges;
  /** The number of URLs, if it is known. */
  readonly total?: number | undefined;
  /** Its first two origins, if they are known before it is read. */
  readonly origins?: readonly string[];
}

export const rangeSize = 1000;

/** Most cells of a table already fail at their first letter, which is faster. */
export const isUrl = (text: string): boolean => (text[0] === 'h' || text[0] === 'H') && /^https?:\/\//i.test(text);

/** Whether sending the request twice has the same effect as sending it once. */
export const isIdempotent = ({ method }: Identity): boolean => method === undefined || /^(HEAD|PUT|DELETE|OPTIONS|QUERY)$/.test(method);

/** Throws if no server could accept the request. */
export function toEntry(line: number, request: string | Request, key?: string): Entry {
  if (typeof request === 'string') return { line, url: request.trim() };
  if (request instanceof URL) return { line, url: request.href };
  if (typeof request?.url !== 'string') throw new Error('expected a URL, or an object with a url.');
  const { url, columns, body: content, method: name = 'GET', headers: given } = request;
  const method = name.toUpperCase();
  if (!/^[A-Z-]+$/.test(method) || method === 'CONNECT') throw new Error(`expected a method such as POST, found "${name}".`);
  if (content instanceof ArrayBuffer || ArrayBuffer.isView(content)) throw new Error('expected text or JSON as the body, found bytes.');
  const isText = typeof content === 'string' || content instanceof URLSearchParams;
  const body = isText ? String(content) : content == null ? undefined : JSON.stringify(content);
  if (body !== undefined && (method === 'GET' || method === 'HEAD')) throw new Error('a body needs a method such as POST.');
  const hashed = key === undefined ? body : `${key} ${body}`;
  const [bodyHash, headers] = [hashed && hash('sha256', hashed, 'base64url').slice(0, 22), given && checkHeaders(given)];
  return { line, url: url.trim(), method: method === 'GET' ? undefined : method, bodyHash, body, headers, columns };
}

/** Skips empty strings and comments. */
export function fromIterable(requests: Iterable<string | Request> | AsyncIterable<string | Request>, total?: number): Input {
  let line = 0;
  function toRange(group: readonly (string | Request)[]): Range {
    try {
      return group.map((request) => toEntry(++line, request)).filter(({ url }) => url !== '' && url[0] !== '#');
    } catch (error) {
      throw new Error(`Item ${line} of the input: ${(error as Error).message}`);
    }
  }
  async function* readRanges() {
    const group: (string | Request)[] = [];
    if (Symbol.iterator in requests) {
      for (const request of requests) if (group.push(request) === rangeSize) yield toRange(group.splice(0));
    } else {
      const buffered = Readable.from(requests, { highWaterMark: rangeSize });
      for await (const first of buffered) {
        // A slow generator does not have to fill a range first.
        await sleep(10);
        yield toRange([first, ...Array.from({ length: Math.min(rangeSize - 1, buffered.readableLength) }, () => buffered.read())]);
      }
    }
    yield toRange(group);
  }
  return { ranges: readRanges(), total };
}
