// Builds the threads of a trace from raw records.

import { type RawRecord, RecordBytes } from '../../support/fuzz/recordFormat.ts';
import { threadRecord } from '../../support/fuzz/traceBytes.ts';

export const file: RawRecord = ['sourceFile', '/app/app.ts', [[0, 'f', 1, 1]]];
export const end: RawRecord = ['end', 1, 0, 0];

export function thread(fields: object, ...parts: readonly (readonly RawRecord[])[]): RecordBytes {
  const records = new RecordBytes().add(threadRecord(fields));
  for (const part of parts) for (const record of part) records.add(record);
  return records;
}

export function times(count: number, create: (index: number) => readonly RawRecord[]): readonly RawRecord[] {
  return Array.from({ length: count }, (_, index) => create(index)).flat();
}
