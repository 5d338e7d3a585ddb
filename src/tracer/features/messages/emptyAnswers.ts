// Decides whether a response of node:http only acknowledges its request. That costs one subtraction, unless its body has a few bytes.

import type { Stream } from './stream.ts';

/** The fields used of Node's ServerResponse. */
interface Response {
  readonly _header?: string | null;
  readonly _hasBody?: boolean;
  readonly statusCode?: number;
}

/** `OK` repeats the status line, as `sendStatus(200)` of Express does. */
const emptyBodies = ['', '{}', 'OK'];
const emptyChunks = emptyBodies.map((body) => `${body === '' ? '' : `2\r\n${body}\r\n`}0\r\n\r\n`);
const maxBodyBytes = emptyChunks[1]!.length;
const announcedLength = /\r\ncontent-length: *(\d+)\r\n/i;

// Captured at startup, because the program may replace them.
const { isArray } = Array;
const { fromCharCode } = String;

/** For the first write of a message. `data`: a string, a buffer, or the chunks of `writev`. */
export function isEmptyResponse(stream: Stream, data: unknown, areBuffers: boolean, bytes: number): boolean {
  const { _header: header, _hasBody: hasBody, statusCode } = stream.httpMessage as Response;
  if (statusCode === undefined || typeof header !== 'string') return false;
  const bodyBytes = bytes - header.length;
  if (bodyBytes < 0 || bodyBytes > maxBodyBytes) return false;
  if (hasBody === false) return true;

  const body = lastBytesOf(data, areBuffers ? 1 : 2, bodyBytes);
  const length = announcedLength.exec(header)?.[1];
  return length === undefined ? emptyChunks.includes(body) : +length === bodyBytes && emptyBodies.includes(body);
}

function lastBytesOf(data: unknown, step: number, count: number): string {
  const chunks = (isArray(data) ? data : [data]) as readonly (string | Uint8Array)[];
  let text = '';
  for (let index = chunks.length - (isArray(data) ? step : 1); index >= 0 && text.length < count; index -= step) {
    const chunk = chunks[index]!;
    for (let at = chunk.length - 1; at >= 0 && text.length < count; at--)
      text = (typeof chunk === 'string' ? chunk[at] : fromCharCode(chunk[at]!)) + text;
  }
  return text;
}
