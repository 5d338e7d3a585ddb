// Replaces texts in the records of a frame, and copies all other bytes.

import { TraceFormatError } from '../../model/errors.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import { retiredRecords } from '../../model/olderLayouts/retiredRecords.ts';
import { ByteReader } from '../../model/wire/byteReader.ts';
import { putUnsigned } from '../../model/wire/byteWriter.ts';
import { type Mask, maskField, maskRecordText } from '../../model/wire/maskRecords.ts';
import { type FieldType, op, type RecordLayout, type RecordName, recordLayouts } from '../../model/wire/opcodes.ts';
import { readIds, readValues } from '../../model/wire/readRecords.ts';

export interface TextRewriter {
  readonly mask: Mask;
  /** For the fields of the observation `value`, which `mask` does not get. */
  readonly maskValue: (fields: readonly StoredValue[]) => readonly StoredValue[];
  /** For the fields of any other observation, before `mask` gets them. */
  readonly maskObservation?: (code: number, fields: readonly StoredValue[]) => readonly StoredValue[];
  /** For a text of any other record, before `mask` gets it. `markKind`: only for a mark. */
  readonly maskRecord?: (text: string, opcode: number, markKind: number) => string;
}

/** Replaces the bytes from `start` up to the position of the reader. */
type Replace = (start: number, bytes: readonly Uint8Array[]) => void;

/** By the stored opcode. A retired record has the opcode of its successor here. */
const layouts: ReadonlyMap<number, RecordLayout> = new Map([
  ...Object.values(recordLayouts).map((layout) => [layout.opcode, layout] as const),
  ...Object.entries(retiredRecords).map(
    ([name, { opcode, fields }]) => [opcode, { opcode: op[name as RecordName] ?? opcode, fields }] as const,
  ),
]);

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
  const stored = input.byte();
  if (stored === op.observation) return rewriteObservation(input, rewriter, replace);
  const layout = layouts.get(stored);
  if (layout === undefined) throw new TraceFormatError('TRACE_RECORD_UNKNOWN', `expected a record, found opcode ${stored}`);
  let lastByte: number | undefined;
  const rewriteText = (): void => {
    const start = input.at;
    const text = input.text();
    const shown = rewriter.maskRecord?.(text, layout.opcode, lastByte ?? -1) ?? text;
    const masked = maskRecordText(rewriter.mask, layout.opcode, shown, lastByte);
    if (masked !== text) replace(start, encodeText(masked));
  };
  for (const type of layout.fields) {
    if (type === 'text') rewriteText();
    else if (type === 'byte') lastByte = input.byte();
    else if (type === 'sites') rewriteSites(input, rewriteText, stored === op.sourceFile);
    else skip(input, type);
  }
}

function rewriteSites(input: ByteReader, rewriteName: () => void, hasFacts: boolean): void {
  for (let rest = input.unsigned(); rest > 0; rest--) {
    input.byte();
    rewriteName();
    // The line and the column.
    input.unsigned();
    input.unsigned();
    if (hasFacts) readValues(input);
  }
}

function rewriteObservation(input: ByteReader, { mask, maskValue, maskObservation }: TextRewriter, replace: Replace): void {
  skip(input, 'time');
  const code = input.unsigned();
  skip(input, 'unsigned');
  const start = input.at;
  const fields = readValues(input);
  const shown = maskObservation?.(code, fields) ?? fields;
  const rewritten =
    code === observationTypes.value.code
      ? maskValue(fields)
      : shown.map((field, at) => (typeof field === 'string' ? maskField(mask, code, at, field) : field));
  if (rewritten === fields || rewritten.every((field, at) => field === fields[at])) return;
  replace(start, [encodeUnsigned(rewritten.length), ...rewritten.flatMap(encodeValue)]);
}

function skip(input: ByteReader, type: Exclude<FieldType, 'text' | 'byte' | 'sites'>): void {
  if (type === 'ids') readIds(input);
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
