// Replaces texts in the records of a frame, and copies all other bytes.

import { TraceFormatError } from '../../model/errors.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { ByteReader } from '../../model/wire/byteReader.ts';
import { putUnsigned } from '../../model/wire/byteWriter.ts';
import { type FieldType, op, recordLayouts } from '../../model/wire/opcodes.ts';
import { readIds, readSites, readValues } from '../../model/wire/readRecords.ts';

export interface TextRewriter {
  text(opcode: number, text: string): string;
  /** Whether observations with this code can change at all, and whether one with this text can. Decoding all of them would take long. */
  mayChangeKind(code: number): boolean;
  mayChangeText(text: string): boolean;
  observation(code: number, fields: readonly StoredValue[]): readonly StoredValue[];
}

/** Replaces the bytes from `start` up to the position of the reader. */
type Replace = (start: number, bytes: readonly Uint8Array[]) => void;

const fieldsByOpcode = new Map(Object.values(recordLayouts).map(({ opcode, fields }) => [opcode, fields]));

/** Of a damaged frame, the result ends with the opcode of the first unreadable record, so that a reader finds the damage. O(bytes). */
export function rewriteTexts(payload: Uint8Array, rewriter: TextRewriter): Uint8Array {
  const input = new ByteReader(payload);
  const parts: Uint8Array[] = [];
  let copied = 0;
  const replace: Replace = (start, bytes) => {
    parts.push(payload.subarray(copied, start), ...bytes);
    copied = input.at;
  };
  let record = 0;
  try {
    for (; record < payload.length; record = input.at) rewriteRecord(input, rewriter, replace);
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
  }
  const rest = payload.subarray(copied, record + 1);
  return parts.length === 0 ? rest : Buffer.concat([...parts, rest]);
}

function rewriteRecord(input: ByteReader, rewriter: TextRewriter, replace: Replace): void {
  const opcode = input.byte();
  if (opcode === op.observation) return rewriteObservation(input, rewriter, replace);
  const fields = fieldsByOpcode.get(opcode);
  if (fields === undefined) throw new TraceFormatError('TRACE_RECORD_UNKNOWN', `expected a record, found opcode ${opcode}`);
  for (const type of fields) {
    if (type !== 'text') {
      skip(input, type);
      continue;
    }
    const start = input.at;
    const text = input.text();
    const rewritten = rewriter.text(opcode, text);
    if (rewritten !== text) replace(start, encodeText(rewritten));
  }
}

function rewriteObservation(input: ByteReader, rewriter: TextRewriter, replace: Replace): void {
  skip(input, 'time');
  const code = input.unsigned();
  skip(input, 'unsigned');
  const start = input.at;
  if (!scanValues(input, rewriter.mayChangeKind(code) ? rewriter : null)) return;
  input.at = start;
  const fields = readValues(input);
  const rewritten = rewriter.observation(code, fields);
  if (rewritten === fields || rewritten.every((field, at) => field === fields[at])) return;
  replace(start, [encodeUnsigned(rewritten.length), ...rewritten.flatMap(encodeValue)]);
}

/** @returns whether `rewriter` may change one of the values. If not, the reader is behind them. */
function scanValues(input: ByteReader, rewriter: TextRewriter | null): boolean {
  for (let rest = input.unsigned(); rest > 0; rest--) {
    const isText = (input.unsigned() & 1) === 1;
    if (!isText) continue;
    if (rewriter === null) input.skipText();
    else if (rewriter.mayChangeText(input.text())) return true;
  }
  return false;
}

function skip(input: ByteReader, type: Exclude<FieldType, 'text'>): void {
  if (type === 'byte') input.byte();
  else if (type === 'ids') readIds(input);
  else if (type === 'sites') readSites(input);
  else if (type === 'values') readValues(input);
  else input.unsigned();
}

function encodeValue(value: StoredValue): readonly Uint8Array[] {
  return typeof value === 'string' ? [encodeUnsigned(1), ...encodeText(value)] : [encodeUnsigned(2 * value)];
}

function encodeText(text: string): readonly Uint8Array[] {
  const bytes = Buffer.from(text);
  return [encodeUnsigned(bytes.length), bytes];
}

function encodeUnsigned(value: number): Uint8Array {
  const bytes = Buffer.allocUnsafe(8);
  return bytes.subarray(0, putUnsigned(bytes, 0, value));
}
