// Encodes and decodes records with any field values, also those that `RecordWriter` never writes.

import { ByteReader } from '../../../src/model/wire/byteReader.ts';
import { op } from '../../../src/model/wire/opcodes.ts';
import { encodeUtf8 } from '../../../src/model/wire/utf8.ts';

export type RecordName = keyof typeof op;
export type FieldValue = number | string | readonly number[] | readonly (readonly FieldValue[])[];

/** A record as in docs/format.md, so times and ids are differences. */
export type RawRecord = readonly [name: RecordName, ...fields: readonly FieldValue[]];

/** `u`: unsigned, `s`: signed, `b`: byte, `t`: text, `i`: list of unsigned numbers, `c`: list of sites. */
export type FieldType = 'u' | 's' | 'b' | 't' | 'i' | 'c';

const siteFields = 'btuu';

/** One letter for each field of a record. */
export const recordFields: Readonly<Record<RecordName, string>> = {
  padding: '',
  thread: 't',
  string: 't',
  sourceFile: 'tc',
  enter: 'uu',
  exit: 'us',
  throwing: 's',
  suspend: 'usuu',
  resume: 'us',
  returnPromise: 'su',
  resumeYield: 'us',
  forAwait: 'usu',
  suspendUnknown: 'usu',
  promiseEnter: 'uu',
  exitSettle: 'usu',
  resumeExit: 'us',
  promise: '',
  promiseDerived: 'u',
  settle: 'uu',
  reactionStart: 'uu',
  reactionEnd: 'uu',
  createdAt: 'u',
  resumeExitSettle: 'usu',
  asyncInit: 'usus',
  asyncBefore: 'us',
  asyncAfter: 'us',
  asyncCancel: 'us',
  asyncAborts: 's',
  spawnThread: 'uut',
  threadExited: 'uus',
  spawnProcess: 'uut',
  processExited: 'uust',
  end: 'usu',
  endpoint: 'bt',
  endpointKey: 'ut',
  endpointClosed: 'uu',
  send: 'uuui',
  receive: 'uuui',
  write: 'uuuu',
  read: 'uuuu',
  http: 'uubut',
  mark: 'ubt',
  span: 'ubuut',
  abort: 'u',
  abortEnd: 'u',
  shared: 'ut',
  sharedInMessage: 'i',
  workerDataSent: 'ui',
  workerDataReceived: 'i',
  notify: 'uuuuu',
  sleep: 'uuu',
  awake: 'ub',
  waitAsync: 'uuuus',
  aggregate: 'buu',
  sampler: 't',
  series: 'ubuut',
  sample: 'uuu',
  seriesEnd: 'uu',
  samplerEnd: 'ut',
  checkpoint: 'uuuuuuuuuuuu',
  endpointSnapshot: 'ubtuu',
  buffering: 'u',
  gapStart: 'ub',
};

const names: ReadonlyMap<number, RecordName> = new Map(Object.entries(op).map(([name, code]) => [code, name as RecordName]));

export class RecordBytes {
  #bytes = new Uint8Array(1 << 12);
  length = 0;
  records = 0;

  get payload(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  add([name, ...values]: RawRecord): this {
    this.#byte(op[name]);
    this.records++;
    this.#fields(recordFields[name], values);
    return this;
  }

  #fields(types: string, values: readonly FieldValue[]): void {
    for (let at = 0; at < types.length; at++) this.#field(types[at] as FieldType, values[at]);
  }

  #field(type: FieldType, value: FieldValue): void {
    switch (type) {
      case 'u':
        return this.#unsigned(value as number);
      case 's':
        return this.#unsigned((value as number) < 0 ? -(value as number) * 2 - 1 : (value as number) * 2);
      case 'b':
        return this.#byte(value as number);
      case 't': {
        const text = encodeUtf8(value as string);
        this.#unsigned(text.length);
        this.#reserve(text.length);
        this.#bytes.set(text, this.length);
        this.length += text.length;
        return;
      }
      case 'i':
        this.#unsigned((value as readonly number[]).length);
        for (const id of value as readonly number[]) this.#unsigned(id);
        return;
      case 'c':
        this.#unsigned((value as readonly FieldValue[]).length);
        for (const site of value as readonly (readonly FieldValue[])[]) this.#fields(siteFields, site);
    }
  }

  #byte(value: number): void {
    this.#reserve(1);
    this.#bytes[this.length++] = value;
  }

  #unsigned(value: number): void {
    let rest = value;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.#byte((rest % 128) | 128);
    this.#byte(rest);
  }

  #reserve(count: number): void {
    if (this.length + count <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.length + count));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}

/** Decodes a frame. @throws TraceFormatError if it is damaged */
export function decodeRecords(payload: Uint8Array): RawRecord[] {
  const input = new ByteReader(payload);
  const records: RawRecord[] = [];
  while (input.at < payload.length) {
    const name = names.get(input.byte())!;
    records.push([name, ...readFields(recordFields[name], input)]);
  }
  return records;
}

function readFields(types: string, input: ByteReader): FieldValue[] {
  return Array.from(types, (type) => readField(type as FieldType, input));
}

function readField(type: FieldType, input: ByteReader): FieldValue {
  switch (type) {
    case 'u':
      return input.unsigned();
    case 's':
      return input.signed();
    case 'b':
      return input.byte();
    case 't':
      return input.text();
    case 'i':
      return Array.from({ length: input.unsigned() }, () => input.unsigned());
    case 'c':
      return Array.from({ length: input.unsigned() }, () => readFields(siteFields, input));
  }
}
