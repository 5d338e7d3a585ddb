// Removes what `--variables` has recorded, and the words of calls with arguments, from the records of a run before they leave the machine.
//
// No list of names can tell which literal is a secret, as in `unlock('visa', 7391)`. So none of them is shared.

import { TraceFormatError } from '../errors.ts';
import type { StoredValue } from '../facts/fields.ts';
import { observationTypes } from '../facts/observations.ts';
import { ByteReader } from '../wire/byteReader.ts';
import { putUnsigned } from '../wire/byteWriter.ts';
import { ignoredRecords, RecordReader } from '../wire/readRecords.ts';
import type { Records } from '../wire/records.ts';
import type { RecordedRun } from './recordedRun.ts';
import type { Frame } from './segment.ts';

const valueCodes: ReadonlySet<number> = new Set(
  (['variablesRecorded', 'valueFile', 'spot', 'value'] as const).map((kind) => observationTypes[kind].code),
);

/** `values`: a record of `--variables`. `arguments`: only those that the source spells in a call. */
export type PrivateData = 'values' | 'arguments';

/** `words`: of the observation `called`. */
export function hasArguments(words: unknown): boolean {
  return typeof words === 'string' && words.includes('(');
}

/** A whole message, which `--variables` or an earlier release has recorded. */
function isMessageAsValue(kind: number, fields: readonly StoredValue[]): boolean {
  const { code, fields: layout } = observationTypes.errorMessage;
  return kind === code && Boolean(fields[layout.names.indexOf('isValue')]);
}

const errorTextPosition = observationTypes.error.fields.names.indexOf('text');

/** Notes what it has seen. `isError`: the value is the `text` of an `error`, which only the oldest traces have. */
function createFinder(): Records & { found: PrivateData | null; isError: boolean } {
  return {
    ...ignoredRecords,
    found: null,
    isError: false,
    observation(_time, kind, _site, fields) {
      this.isError = kind === observationTypes.error.code && Boolean(fields[errorTextPosition]);
      if (this.isError || valueCodes.has(kind) || isMessageAsValue(kind, fields)) this.found = 'values';
      else if (kind === observationTypes.called.code && hasArguments(fields[0])) this.found ??= 'arguments';
    },
  };
}

/** O(bytes) up to the first frame with a record of `--variables`. */
export function findPrivateData({ threads }: RecordedRun): PrivateData | null {
  const finder = createFinder();
  for (const frame of threads.flatMap(({ frames }) => frames)) {
    unlessDamaged(() => new RecordReader().read(frame.payload, finder));
    if (finder.found === 'values') break;
  }
  return finder.found;
}

/** The same run with the same number of records. Each frame is rewritten when it is read. */
export function withoutValues(run: RecordedRun): RecordedRun {
  const rewrite = (frame: Frame): Frame => ({
    records: frame.records,
    startNs: frame.startNs,
    ...(frame.payloadBytes !== undefined && { payloadBytes: frame.payloadBytes }),
    get payload() {
      return replaceValues(frame.payload);
    },
  });
  return {
    manifest: run.manifest,
    threads: run.threads.map((thread) => ({ ...thread, frames: thread.frames.map(rewrite) })),
    get damage() {
      return run.damage;
    },
  };
}

/** Only the bounds of records matter here, and those don't depend on earlier frames. */
function replaceValues(payload: Uint8Array): Uint8Array {
  const [reader, finder] = [new RecordReader(), createFinder()];
  // A replacement is at most one byte longer than its record, which has at least five.
  const output = new Uint8Array(Math.ceil(payload.length * 1.2));
  let length = 0;
  for (let at = 0; at < payload.length;) {
    finder.found = null;
    const end = unlessDamaged(() => reader.read(payload, finder, at, at + 1));
    if (end !== null && finder.found === 'values' && finder.isError) {
      const kept = withoutErrorText(payload.subarray(at, end));
      output.set(kept, length);
      length += kept.length;
      at = end;
      continue;
    }
    // Unreadable bytes may hold values. The opcode alone lets a reader find the damage at the same record.
    const keptEnd = end === null ? at + 1 : (endOfKept(payload, at, finder.found) ?? end);
    while (at < keptEnd) output[length++] = payload[at++]!;
    // Two zeros follow the kind: no site, and no fields.
    if (finder.found === 'values') length = putUnsigned(output, length, observationTypes.valueLeftOut.code) + 2;
    // One zero follows the site: no fields.
    if (finder.found === 'arguments') length++;
    at = end ?? payload.length;
  }
  return output.subarray(0, length);
}

/** The same observation `error`, with an empty `text`. A field is a number, which is 1 if a text follows. */
function withoutErrorText(record: Uint8Array): readonly number[] {
  const input = new ByteReader(record, 1);
  // The time, the kind, the site and the number of fields.
  for (let rest = 4; rest > 0; rest--) input.unsigned();
  for (let field = 0; field < errorTextPosition; field++) if (input.unsigned() === 1) input.text();
  input.unsigned();
  const start = input.at;
  input.text();
  return [...record.subarray(0, start), 0, ...record.subarray(input.at)];
}

/** After its opcode, an observation has its time, its kind and its site. A value keeps the first of these numbers, and a call all. */
function endOfKept(payload: Uint8Array, record: number, found: PrivateData | null): number | undefined {
  if (found === null) return undefined;
  const input = new ByteReader(payload, record + 1);
  for (let rest = found === 'values' ? 1 : 3; rest > 0; rest--) input.unsigned();
  return input.at;
}

function unlessDamaged(read: () => number): number | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof TraceFormatError) return null;
    throw error;
  }
}
