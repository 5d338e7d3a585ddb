// Encodes all records: an opcode, followed by the fields.

import { assertUnreachable } from '../assertUnreachable.ts';
import type { StoredValue } from '../facts/fields.ts';
import type { Site } from '../facts/sites.ts';
import { siteFields } from '../facts/sites.ts';
import { maskSecrets } from '../texts/secrets.ts';
import { putUnsigned } from './byteWriter.ts';
import { CustomRecordWriter } from './customRecordWriter.ts';
import { maskField } from './maskRecords.ts';
import { type FieldType, type PlainRecordName, plainRecords, type RecordLayout } from './opcodes.ts';
import type { Records } from './records.ts';

/** Maximum size of a record without its texts. Each text adds up to three bytes per UTF-16 code unit. */
export const maxFixedRecordBytes = 64;

// Captured at startup, because the traced program may replace them.
const { max, round } = Math;
const observationOpcode = plainRecords.observation.opcode;

export interface RecordWriter extends Records {}

/** Uses neither `for…of` nor spread while it writes, because the traced program may have replaced the array iterator. */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: the static block defines the methods that the base class lacks
export class RecordWriter extends CustomRecordWriter {
  static {
    for (const [name, layout] of Object.entries(plainRecords)) {
      RecordWriter.prototype[name as PlainRecordName] ??= function (this: RecordWriter, ...values: readonly unknown[]): void {
        this.#writeRecord(layout, values);
      };
    }
  }

  /** Not from the table, because it is frequent. Writes the first `count` values. */
  observation(time: number, kind: number, site: number, values: readonly StoredValue[], count: number = values.length): void {
    const { output } = this;
    this.advanceTo(time);
    output.length = putUnsigned(output.bytes, putUnsigned(output.bytes, this.start(observationOpcode), kind), site);
    this.#writeValues(values, count, kind);
    output.endRecord();
  }

  /** Appends an encoded record. It must not contain times or other fields that are encoded as differences. */
  copy(record: Uint8Array): void {
    const { output } = this;
    output.bytes.set(record, output.length);
    output.length += record.length;
    output.endRecord();
  }

  #writeRecord({ opcode, fields }: RecordLayout, values: readonly unknown[]): void {
    if (fields[0] === 'time') this.beginTimedRecord(opcode, values[0] as number);
    else this.beginRecord(opcode);
    for (let index = 0; index < fields.length; index++) this.#writeField(opcode, fields[index]!, values[index]);
    this.output.endRecord();
  }

  #writeField(opcode: number, type: FieldType, value: unknown): void {
    switch (type) {
      case 'time':
        return; // written with the opcode
      case 'byte':
        return this.output.byte(value as number);
      case 'unsigned':
        return this.output.unsigned(value as number);
      case 'rounded':
        return this.output.unsigned(max(0, round(value as number)));
      case 'signed':
        return this.output.signed(value as number);
      case 'text':
        return this.text(opcode, value as string);
      case 'ids':
        return this.ids(value as readonly number[]);
      case 'values':
        return this.#writeValues(value as readonly StoredValue[]);
      case 'sites':
        return this.#writeSites(value as readonly Site[]);
      default:
        return assertUnreachable(type);
    }
  }

  #writeSites(sites: readonly Site[]): void {
    const { output } = this;
    output.unsigned(sites.length);
    for (let index = 0; index < sites.length; index++) {
      const { kind, name, line, column } = sites[index]!;
      output.byte(kind);
      this.text(plainRecords.sourceFile.opcode, name);
      output.unsigned(line);
      output.unsigned(column);
      this.#writeValues(siteFields.encodeSparse(sites[index]!));
    }
  }

  /** `observation` is the code of the kind of observation. It is undefined if the values are the facts of a site. */
  #writeValues(values: readonly StoredValue[], count: number = values.length, observation?: number): void {
    const { output } = this;
    const { bytes } = output;
    let at = putUnsigned(bytes, output.length, count);
    for (let index = 0; index < count; index++) {
      const value = values[index]!;
      at = putUnsigned(bytes, at, tagOfValue(value));
      if (typeof value !== 'string') continue;
      output.length = at;
      output.text(observation === undefined ? value : maskField(maskSecrets, observation, index, value));
      at = output.length;
    }
    output.length = at;
  }
}

/** A number is stored doubled, so that the odd number 1 can announce a text. Negative numbers and NaN are stored as 0. */
function tagOfValue(value: StoredValue): number {
  if (typeof value === 'string') return 1;
  return value > 0 ? 2 * round(value) : 0;
}
