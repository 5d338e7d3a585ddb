// Changes a recorded trace at random: removes, repeats, moves and changes records, and writes valid checksums.

import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { type Random, randomFrom } from './random.ts';
import { decodeRecords, type FieldValue, type RawRecord, RecordBytes } from './recordFormat.ts';
import { traceBytes } from './traceBytes.ts';

const maxChanges = 12;
const maxRepetitions = 2000;
const interesting = [0, 1, 2, 3, 127, 128, 65_536, 2 ** 31, 2 ** 32, 2 ** 53 - 1, 2 ** 55];

type Change = (records: RawRecord[], at: number, random: Random, maxAdded: number) => void;

const changes: readonly Change[] = [
  (records, at, random) => records.splice(at, 1 + random(20)),
  (records, at, random) => records.splice(random(records.length), 0, ...records.splice(at, 1 + random(5))),
  (records, at, random, maxAdded) => {
    const part = records.slice(at, at + 1 + random(8));
    const times = Math.min(1 + random(maxRepetitions), Math.floor(maxAdded / part.length));
    records.splice(at, 0, ...Array.from({ length: times }, () => part).flat());
  },
  changeField,
  changeField,
  changeField,
];

function changeField(records: RawRecord[], at: number, random: Random): void {
  const [name, ...fields] = records[at];
  const field = random(Math.max(1, fields.length));
  const changed = fields.map((value, index) => (index === field ? changedValue(value, random) : value));
  records[at] = [name, ...changed];
}

function changedValue(value: FieldValue, random: Random): FieldValue {
  if (typeof value === 'number') {
    const sign = value < 0 ? -1 : 1;
    return random(2) === 0 ? sign * interesting[random(interesting.length)] : Math.max(0, value + random(5) - 2);
  }
  // Also changes numbers in the JSON of headers.
  if (typeof value === 'string') return value.replaceAll(/\d+/g, (digits) => (random(4) === 0 ? String(random(5)) : digits));
  return value.slice(0, random(value.length + 1));
}

/** @param maxRecords - of each thread */
export function mutatedTrace(seed: number, recorded: Uint8Array, maxRecords: number): Uint8Array {
  const random = randomFrom(seed);
  const { manifest, threads } = readRun(recorded);
  const mutated = threads.map(({ frames }) => frames.flatMap(({ payload }) => decodeRecords(payload)));
  for (let count = 1 + random(maxChanges); count > 0; count--) {
    const records = mutated[random(mutated.length)];
    if (records.length > 1) changes[random(changes.length)](records, random(records.length), random, maxRecords - records.length);
  }
  return traceBytes(
    mutated.map((records) => records.reduce((bytes, record) => bytes.add(record), new RecordBytes())),
    manifest,
  );
}
