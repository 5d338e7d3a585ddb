// Converts between the protobuf encoding of OTLP and the shape of its JSON encoding, for the fields that are imported or exported.

import { decodeUtf8, encodeUtf8 } from '../model/wire/utf8.ts';
import { ImportError } from './import/importError.ts';
import type { JsonObject } from './import/jsonObjects.ts';

/** `id` is bytes as hexadecimal digits, `time` a fixed64 as decimal digits. A list is a repeated message. */
type FieldType = 'text' | 'id' | 'integer' | 'time' | Message | readonly [Message];
interface Message {
  readonly [field: number]: readonly [name: string, type: FieldType];
}

// The numbers are those of opentelemetry-proto. No message contains itself, which limits the nesting.
const attribute: Message = { 1: ['key', 'text'], 2: ['value', { 1: ['stringValue', 'text'], 3: ['intValue', 'integer'] }] };
const span: Message = {
  1: ['traceId', 'id'],
  2: ['spanId', 'id'],
  4: ['parentSpanId', 'id'],
  5: ['name', 'text'],
  6: ['kind', 'integer'],
  7: ['startTimeUnixNano', 'time'],
  8: ['endTimeUnixNano', 'time'],
  9: ['attributes', [attribute]],
  11: ['events', [{ 1: ['timeUnixNano', 'time'], 2: ['name', 'text'], 3: ['attributes', [attribute]] }]],
  13: ['links', [{ 1: ['traceId', 'id'], 2: ['spanId', 'id'] }]],
  15: ['status', { 2: ['message', 'text'], 3: ['code', 'integer'] }],
};
const scopeSpans: Message = { 1: ['scope', { 1: ['name', 'text'] }], 2: ['spans', [span]] };

export const otlpMessages: Readonly<Record<'request' | 'response' | 'status', Message>> = {
  request: { 1: ['resourceSpans', [{ 1: ['resource', { 1: ['attributes', [attribute]] }], 2: ['scopeSpans', [scopeSpans]] }]] },
  response: { 1: ['partialSuccess', { 1: ['rejectedSpans', 'integer'], 2: ['errorMessage', 'text'] }] },
  status: { 2: ['message', 'text'] },
};

const wireTypeOf = (type: FieldType): number => (type === 'integer' ? 0 : type === 'time' ? 1 : 2);
const hexDigits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

export function hexOf(bytes: Iterable<number>): string {
  return Array.from(bytes, (byte) => hexDigits[byte]).join('');
}

/** Skips unknown fields. @throws ImportError with the offset of the damage */
export function decodeProtobuf(bytes: Uint8Array, message: Message, from = 0, to: number = bytes.length): JsonObject {
  const result: Record<string, unknown> = {};
  let at = from;
  const readInteger = (): number => {
    for (let value = 0, scale = 1; at < to && scale < 2 ** 70; scale *= 128) {
      value += (bytes[at] & 127) * scale;
      if (bytes[at++] < 128) return value;
    }
    throw new ImportError(`byte ${at}`, 'the rest of a protobuf integer', 'none');
  };
  while (at < to) {
    const [place, tag] = [at, readInteger()];
    const [wireType, [name, type] = []] = [tag % 8, message[Math.floor(tag / 8)]];
    if (tag < 8 || ![0, 1, 2, 5].includes(wireType) || (type !== undefined && wireType !== wireTypeOf(type)))
      throw new ImportError(`byte ${place}`, 'a field of OTLP traces', `the protobuf tag ${tag}`);
    const integer = wireType === 0 || wireType === 2 ? readInteger() : 0;
    const [start, length] = [at, wireType === 2 ? integer : wireType === 1 ? 8 : wireType === 5 ? 4 : 0];
    if (length > to - at) throw new ImportError(`byte ${place}`, `a field of ${length} bytes`, String(to - at), 'the file may be cut off');
    at += length;
    if (name === undefined || type === undefined) continue;
    if (type === 'integer') result[name] = integer;
    else if (type === 'text') result[name] = decodeUtf8(bytes.subarray(start, at));
    else if (type === 'id') result[name] = hexOf(bytes.subarray(start, Math.min(at, start + 32)));
    else if (type === 'time') result[name] = String(new DataView(bytes.buffer, bytes.byteOffset + start).getBigUint64(0, true));
    else if (0 in type) {
      result[name] ??= [];
      (result[name] as unknown[]).push(decodeProtobuf(bytes, type[0] as Message, start, at));
    } else result[name] = decodeProtobuf(bytes, type, start, at);
  }
  return result;
}

export function encodeProtobuf(value: JsonObject, message: Message): number[] {
  const bytes: number[] = [];
  const writeInteger = (integer: number): void => {
    for (let rest = integer; ; rest = Math.floor(rest / 128)) {
      bytes.push((rest % 128) | (rest > 127 ? 128 : 0));
      if (rest <= 127) return;
    }
  };
  for (const [field, [name, type]] of Object.entries(message))
    for (const item of [value[name] ?? []].flat()) {
      writeInteger(Number(field) * 8 + wireTypeOf(type));
      if (type === 'integer') writeInteger(Number(item));
      else {
        const content = contentOf(item, type);
        if (type !== 'time') writeInteger(content.length);
        for (const byte of content) bytes.push(byte);
      }
    }
  return bytes;
}

function contentOf(item: unknown, type: Exclude<FieldType, 'integer'>): Uint8Array | readonly number[] {
  if (type === 'text') return encodeUtf8(item as string);
  if (type === 'id') return ((item as string).match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));
  if (type === 'time') return Array.from({ length: 8 }, (_, at) => Number((BigInt(item as string) >> BigInt(8 * at)) & 255n));
  return encodeProtobuf(item as JsonObject, 0 in type ? (type[0] as Message) : type);
}

export const otlpSpanKinds = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 } as const;
export const otlpStatuses = { ok: 1, error: 2 } as const;
