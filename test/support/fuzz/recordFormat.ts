// Encodes and decodes records with any field values, also those that `RecordWriter` never writes.

import { ByteReader } from '../../../src/model/wire/byteReader.ts';
import { type FieldType, op, type RecordName, recordLayouts } from '../../../src/model/wire/opcodes.ts';
import { encodeUtf8 } from '../../../src/model/wire/utf8.ts';

export type FieldValue = number | string | readonly FieldValue[];

/** A record as in docs/format.md, so times and ids are differences. */
export type RawRecord = readonly [name: RecordName, ...fields: readonly FieldValue[]];

const siteFields: readonly FieldType[] = ['byte', 'text', 'unsigned', 'unsigned', 'values'];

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
    this.#fields(recordLayouts[name].fields, values);
    return this;
  }

  #fields(types: readonly FieldType[], values: readonly FieldValue[]): void {
    for (let at = 0; at < types.length; at++) this.#field(types[at], values[at]);
  }

  #field(type: FieldType, value: FieldValue): void {
    switch (type) {
      case 'time':
      case 'rounded':
      case 'unsigned':
        return this.#unsigned(value as number);
      case 'signed':
        return this.#unsigned((value as number) < 0 ? -(value as number) * 2 - 1 : (value as number) * 2);
      case 'byte':
        return this.#byte(value as number);
      case 'text': {
        const text = encodeUtf8(value as string);
        this.#unsigned(text.length);
        this.#reserve(text.length);
        this.#bytes.set(text, this.length);
        this.length += text.length;
        return;
      }
      case 'ids':
        this.#unsigned((value as readonly number[]).length);
        for (const id of value as readonly number[]) this.#unsigned(id);
        return;
      case 'values':
        this.#unsigned(((value ?? []) as readonly FieldValue[]).length);
        for (const each of (value ?? []) as readonly FieldValue[]) {
          this.#unsigned(typeof each === 'string' ? 1 : 2 * (each as number));
          if (typeof each === 'string') this.#field('text', each);
        }
        return;
      case 'sites':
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
    records.push([name, ...readFields(recordLayouts[name].fields, input)]);
  }
  return records;
}

function readFields(types: readonly FieldType[], input: ByteReader): FieldValue[] {
  return types.map((type) => readField(type, input));
}

function readField(type: FieldType, input: ByteReader): FieldValue {
  switch (type) {
    case 'time':
    case 'rounded':
    case 'unsigned':
      return input.unsigned();
    case 'signed':
      return input.signed();
    case 'byte':
      return input.byte();
    case 'text':
      return input.text();
    case 'ids':
      return Array.from({ length: input.unsigned() }, () => input.unsigned());
    case 'values':
      return Array.from({ length: input.unsigned() }, () => {
        const doubled = input.unsigned();
        return doubled % 2 === 1 ? input.text() : doubled / 2;
      });
    case 'sites':
      return Array.from({ length: input.unsigned() }, () => readFields(siteFields, input));
  }
}
