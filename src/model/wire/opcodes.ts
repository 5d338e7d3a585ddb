// The opcode and the fields of each record. Never change or reuse an opcode, because existing traces contain it.
// `olderLayouts/retiredRecords.ts` has those that are no longer written.

import type { StoredValue } from '../facts/fields.ts';
import type { Site } from '../facts/sites.ts';
import type { Records } from './records.ts';

/** The types of fields, with the values that they hold. */
export interface FieldValues {
  /** Only valid as the first field. */
  readonly time: number;
  readonly byte: number;
  readonly unsigned: number;
  /** Like `unsigned`, for a measured value: the writer rounds it, and writes 0 if it is negative. */
  readonly rounded: number;
  readonly signed: number;
  readonly text: string;
  readonly ids: readonly number[];
  readonly values: readonly StoredValue[];
  readonly sites: readonly Site[];
}
export type FieldType = keyof FieldValues;

export interface RecordLayout<Fields = readonly FieldType[]> {
  /** The first byte of the record. */
  readonly opcode: number;
  readonly fields: Fields;
}

type FieldFor<Value> = { [Type in FieldType]: Value extends FieldValues[Type] ? Type : never }[FieldType];
type FieldsFor<Values> = { readonly [Index in keyof Values]: FieldFor<Values[Index]> };

export type PlainRecordName = Exclude<keyof Records, keyof typeof customRecords>;

/** Records whose fields are the parameters of their method in {@link Records}. The writer and the reader work from this table. */
export const plainRecords: { readonly [Name in PlainRecordName]: RecordLayout<FieldsFor<Parameters<Records[Name]>>> } = {
  thread: { opcode: 1, fields: ['text'] },
  string: { opcode: 2, fields: ['text'] },
  sourceFile: { opcode: 4, fields: ['text', 'sites'] },
  listener: { opcode: 35, fields: ['unsigned'] },
  spawnThread: { opcode: 40, fields: ['time', 'unsigned', 'text'] },
  threadExited: { opcode: 41, fields: ['time', 'unsigned', 'signed'] },
  spawnProcess: { opcode: 42, fields: ['time', 'unsigned', 'text'] },
  processExited: { opcode: 43, fields: ['time', 'unsigned', 'signed', 'text'] },
  end: { opcode: 44, fields: ['time', 'signed', 'unsigned'] },
  endpointKey: { opcode: 51, fields: ['unsigned', 'text'] },
  endpointClosed: { opcode: 52, fields: ['time', 'unsigned'] },
  endpointHandle: { opcode: 58, fields: ['unsigned', 'unsigned'] },
  span: { opcode: 61, fields: ['time', 'byte', 'rounded', 'rounded', 'text'] },
  abort: { opcode: 62, fields: ['time'] },
  abortEnd: { opcode: 63, fields: ['time'] },
  activityStart: { opcode: 66, fields: ['time', 'unsigned', 'byte', 'text'] },
  activityEnd: { opcode: 65, fields: ['time', 'unsigned', 'byte', 'text', 'unsigned', 'byte', 'text', 'unsigned'] },
  lateActivityStart: { opcode: 100, fields: ['time', 'unsigned', 'byte', 'text', 'rounded'] },
  traceId: { opcode: 101, fields: ['unsigned', 'text'] },
  activityStatus: { opcode: 104, fields: ['unsigned', 'unsigned'] },
  observation: { opcode: 69, fields: ['time', 'unsigned', 'unsigned', 'values'] },
  shared: { opcode: 70, fields: ['unsigned', 'text'] },
  sharedInMessage: { opcode: 71, fields: ['ids'] },
  workerDataSent: { opcode: 72, fields: ['unsigned', 'ids'] },
  workerDataReceived: { opcode: 73, fields: ['ids'] },
  sampler: { opcode: 80, fields: ['text'] },
  series: { opcode: 81, fields: ['time', 'byte', 'unsigned', 'unsigned', 'text'] },
  sample: { opcode: 82, fields: ['time', 'unsigned', 'rounded'] },
  seriesEnd: { opcode: 83, fields: ['time', 'unsigned'] },
  samplerEnd: { opcode: 84, fields: ['time', 'text'] },
  endpointSnapshot: { opcode: 91, fields: ['unsigned', 'byte', 'text', 'unsigned', 'unsigned'] },
  buffering: { opcode: 92, fields: ['unsigned'] },
  gapStart: { opcode: 93, fields: ['time', 'byte'] },
  pauseStart: { opcode: 94, fields: ['time'] },
  pauseEnd: { opcode: 95, fields: ['time'] },
  watchStart: { opcode: 96, fields: ['time'] },
  throttleStart: { opcode: 103, fields: ['time'] },
  samplingStart: { opcode: 105, fields: ['time'] },
  lookStart: { opcode: 97, fields: ['time', 'byte'] },
};

/** Records with their own code in the writer and the reader, because they are frequent or depend on earlier records. */
const customRecords = {
  /** Not a record: fills the end of a frame up to a multiple of four bytes. */
  padding: { opcode: 0, fields: [] },
  enter: { opcode: 8, fields: ['time', 'unsigned'] },
  exit: { opcode: 9, fields: ['time', 'signed'] },
  throwing: { opcode: 10, fields: ['signed'] },
  suspend: { opcode: 11, fields: ['time', 'signed', 'unsigned', 'unsigned'] },
  resume: { opcode: 12, fields: ['time', 'signed'] },
  returnPromise: { opcode: 13, fields: ['signed', 'unsigned'] },
  resumeYield: { opcode: 14, fields: ['time', 'signed'] },
  forAwait: { opcode: 15, fields: ['time', 'signed', 'unsigned'] },
  suspendUnknown: { opcode: 16, fields: ['time', 'signed', 'unsigned'] },
  promiseEnter: { opcode: 17, fields: ['time', 'unsigned'] },
  exitSettle: { opcode: 18, fields: ['time', 'signed', 'unsigned'] },
  resumeExit: { opcode: 19, fields: ['time', 'signed'] },
  promise: { opcode: 20, fields: [] },
  promiseDerived: { opcode: 21, fields: ['unsigned'] },
  settle: { opcode: 22, fields: ['time', 'unsigned'] },
  reactionStart: { opcode: 23, fields: ['time', 'unsigned'] },
  reactionEnd: { opcode: 24, fields: ['time', 'unsigned'] },
  createdAt: { opcode: 25, fields: ['unsigned'] },
  resumeExitSettle: { opcode: 26, fields: ['time', 'signed', 'unsigned'] },
  asyncInit: { opcode: 30, fields: ['time', 'signed', 'unsigned', 'signed'] },
  asyncBefore: { opcode: 31, fields: ['time', 'signed'] },
  asyncAfter: { opcode: 32, fields: ['time', 'signed'] },
  asyncCancel: { opcode: 33, fields: ['time', 'signed'] },
  asyncAborts: { opcode: 34, fields: ['signed'] },
  endpoint: { opcode: 50, fields: ['byte', 'text'] },
  send: { opcode: 53, fields: ['time', 'unsigned', 'unsigned', 'ids'] },
  receive: { opcode: 54, fields: ['time', 'unsigned', 'unsigned', 'ids'] },
  write: { opcode: 55, fields: ['time', 'unsigned', 'unsigned', 'unsigned'] },
  read: { opcode: 56, fields: ['time', 'unsigned', 'unsigned', 'unsigned'] },
  http: { opcode: 59, fields: ['time', 'unsigned', 'byte', 'unsigned', 'text', 'unsigned', 'byte'] },
  mark: { opcode: 60, fields: ['time', 'byte', 'text'] },
  notify: { opcode: 74, fields: ['time', 'unsigned', 'unsigned', 'unsigned', 'unsigned'] },
  sleep: { opcode: 75, fields: ['time', 'unsigned', 'unsigned'] },
  awake: { opcode: 76, fields: ['time', 'byte'] },
  waitAsync: { opcode: 77, fields: ['time', 'unsigned', 'unsigned', 'unsigned', 'signed'] },
  aggregate: { opcode: 78, fields: ['byte', 'unsigned', 'unsigned'] },
  skipTasks: { opcode: 98, fields: ['unsigned'] },
  turnEnd: { opcode: 99, fields: ['time'] },
  checkpoint: {
    opcode: 90,
    fields: [
      'time',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
      'unsigned',
    ],
  },
} as const;

export type RecordName = PlainRecordName | keyof typeof customRecords;

export const recordLayouts: Readonly<Record<RecordName, RecordLayout>> = { ...customRecords, ...plainRecords };

type Opcodes = Readonly<Record<RecordName, number>>;

export const op = Object.fromEntries(Object.entries(recordLayouts).map(([name, { opcode }]) => [name, opcode])) as Opcodes;
