// Decodes records and passes each one to a visitor. The inverse of `RecordWriter`.

import { assertUnreachable } from '../assertUnreachable.ts';
import { TraceFormatError } from '../errors.ts';
import type { StoredValue } from '../facts/fields.ts';
import type { Site } from '../facts/sites.ts';
import { decodeSiteFacts } from '../facts/sites.ts';
import { RetiredRecords } from '../olderLayouts/retiredRecords.ts';
import { ByteReader } from './byteReader.ts';
import { type FieldType, type FieldValues, op, type PlainRecordName, plainRecords, recordLayouts } from './opcodes.ts';
import { type Records, unknownAwaited } from './records.ts';

const plainByOpcode = new Map(
  Object.entries(plainRecords).map(([name, { opcode, fields }]) => [opcode, { name: name as PlainRecordName, fields }]),
);

/** The base of a visitor that wants only some records. */
export const ignoredRecords = Object.fromEntries(Object.keys(recordLayouts).map((name) => [name, () => {}])) as unknown as Records;

/** Reads the frames of one segment. They must be read in order, because ids and times are encoded as differences to earlier records. */
export class RecordReader {
  /** Number of records read before the current one. A combined record counts as its parts. */
  records = 0;
  #time = 0;
  #task = 1;
  #promises = 0;
  #asyncId = 0;
  readonly #retired = new RetiredRecords();

  /**
   * Calls the matching method of `into` for each record that starts in the range [from, until) of `payload`. To read a frame in several
   * steps, continue at the returned offset. O(bytes).
   * @returns the offset after the last record
   * @throws TraceFormatError TRACE_DAMAGED or TRACE_RECORD_UNKNOWN at the first unreadable record, after passing on the records before it
   */
  read(payload: Uint8Array, into: Records, from = 0, until: number = payload.length): number {
    const input = new ByteReader(payload, from);
    while (input.at < until) {
      const opcode = input.byte();
      if (opcode === op.padding) continue;
      this.#readRecord(opcode, input, into);
      this.records++;
    }
    return input.at;
  }

  #readTime(input: ByteReader): number {
    return this.#advanceTo(input, this.#time + input.unsigned());
  }

  #advanceTo(input: ByteReader, time: number): number {
    if (time < this.#time || time > Number.MAX_SAFE_INTEGER) {
      const expected = `a time from ${this.#time} to ${Number.MAX_SAFE_INTEGER} ns`;
      throw new TraceFormatError('TRACE_DAMAGED', `byte ${input.at} of a frame: expected ${expected}, found ${time}`);
    }
    this.#time = time;
    return time;
  }

  #readTask(input: ByteReader): number {
    this.#task += input.signed();
    return this.#task;
  }

  #readPromise(input: ByteReader): number {
    return this.#promises - input.unsigned();
  }

  #readAsyncId(input: ByteReader): number {
    this.#asyncId += input.signed();
    return this.#asyncId;
  }

  #readRecord(opcode: number, input: ByteReader, into: Records): void {
    switch (opcode) {
      case op.enter:
        return into.enter(this.#readTime(input), input.unsigned());
      case op.exit:
        return into.exit(this.#readTime(input), this.#readTask(input));
      case op.suspend: {
        const time = this.#readTime(input);
        const task = this.#readTask(input);
        const site = input.unsigned();
        const code = input.unsigned();
        return into.suspend(time, task, site, code === 0 ? 0 : code === 1 ? -1 : this.#promises + 2 - code);
      }
      case op.resume:
        return into.resume(this.#readTime(input), this.#readTask(input));
      case op.promiseEnter: {
        const time = this.#readTime(input);
        const site = input.unsigned();
        this.#promises++;
        into.promise(0);
        this.records++;
        return into.enter(time, site);
      }
      case op.exitSettle:
      case op.resumeExitSettle:
        return this.#readExitSettle(opcode, input, into);
      case op.resumeExit: {
        const time = this.#readTime(input);
        const task = this.#readTask(input);
        into.resume(time, task);
        this.records++;
        return into.exit(time, task);
      }
      case op.promise:
        this.#promises++;
        return into.promise(0);
      case op.promiseDerived: {
        const parent = this.#readPromise(input);
        this.#promises++;
        return into.promise(parent);
      }
      case op.settle:
        return into.settle(this.#readTime(input), this.#readPromise(input));
      case op.reactionStart:
        return into.reactionStart(this.#readTime(input), this.#readPromise(input));
      case op.reactionEnd:
        return into.reactionEnd(this.#readTime(input), this.#readPromise(input));
      case op.createdAt:
        return into.createdAt(input.unsigned());
      case op.suspendUnknown:
        return into.suspend(this.#readTime(input), this.#readTask(input), input.unsigned(), unknownAwaited);
      case op.throwing:
        return into.throwing(this.#readTask(input));
      case op.returnPromise:
        return into.returnPromise(this.#readTask(input), this.#readPromise(input));
      case op.resumeYield:
        return into.resumeYield(this.#readTime(input), this.#readTask(input));
      case op.forAwait:
        return into.forAwait(this.#readTime(input), this.#readTask(input), input.unsigned());
      case op.asyncInit: {
        const time = this.#readTime(input);
        const asyncId = this.#readAsyncId(input);
        return into.asyncInit(time, asyncId, input.unsigned(), asyncId - input.signed());
      }
      case op.observation:
        return into.observation(this.#readTime(input), input.unsigned(), input.unsigned(), readValues(input));
      case op.asyncBefore:
        return into.asyncBefore(this.#readTime(input), this.#readAsyncId(input));
      case op.asyncAfter:
        return into.asyncAfter(this.#readTime(input), this.#readAsyncId(input));
      case op.asyncCancel:
        return into.asyncCancel(this.#readTime(input), this.#readAsyncId(input));
      default:
        return this.#readOtherRecord(opcode, input, into);
    }
  }

  #readExitSettle(opcode: number, input: ByteReader, into: Records): void {
    const time = this.#readTime(input);
    const task = this.#readTask(input);
    const promise = this.#readPromise(input);
    if (opcode === op.resumeExitSettle) into.resume(time, task);
    into.exit(time, task);
    this.records += opcode === op.resumeExitSettle ? 2 : 1;
    into.settle(time, promise);
  }

  #readOtherRecord(opcode: number, input: ByteReader, into: Records): void {
    switch (opcode) {
      case op.endpoint:
        return into.endpoint(input.byte(), input.text());
      case op.send:
        return into.send(this.#readTime(input), input.unsigned(), input.unsigned(), readIds(input));
      case op.receive:
        return into.receive(this.#readTime(input), input.unsigned(), input.unsigned(), readIds(input));
      case op.write:
        return into.write(this.#readTime(input), input.unsigned(), input.unsigned(), input.unsigned());
      case op.read:
        return into.read(this.#readTime(input), input.unsigned(), input.unsigned(), input.unsigned());
      case op.http:
        return into.http(
          this.#readTime(input),
          input.unsigned(),
          input.byte(),
          input.unsigned(),
          input.text(),
          input.unsigned(),
          input.byte(),
        );
      case op.mark:
        return into.mark(this.#readTime(input), input.byte(), input.text());
      case op.asyncAborts:
        return into.asyncAborts(this.#readAsyncId(input));
      case op.skipTasks:
        return into.skipTasks(input.unsigned());
      case op.turnEnd:
        return into.turnEnd(this.#readTime(input));
      case op.checkpoint:
        return this.#readCheckpoint(input, into);
      case op.notify:
        return into.notify(this.#readTime(input), input.unsigned(), input.unsigned(), input.unsigned(), input.unsigned());
      case op.sleep:
        return into.sleep(this.#readTime(input), input.unsigned(), input.unsigned());
      case op.awake:
        return into.awake(this.#readTime(input), input.byte());
      case op.waitAsync: {
        const time = this.#readTime(input);
        const code = input.unsigned();
        const promise = code === 0 ? 0 : this.#promises + 1 - code;
        return into.waitAsync(time, promise, input.unsigned(), input.unsigned(), input.signed());
      }
      case op.aggregate:
        return into.aggregate(input.byte(), this.#readPromise(input), input.unsigned());
      default:
        return this.#readPlainRecord(opcode, input, into);
    }
  }

  #readPlainRecord(opcode: number, input: ByteReader, into: Records): void {
    const record = plainByOpcode.get(opcode);
    if (record === undefined) {
      if (this.#retired.read(opcode, input, () => this.#readTime(input), into)) return;
      throw new TraceFormatError('TRACE_RECORD_UNKNOWN', `byte ${input.at - 1} of a frame: expected a record, found opcode ${opcode}`);
    }
    const values = record.fields.map((type) => this.#readField(type, input));
    Reflect.apply(into[record.name], into, values);
  }

  #readField(type: FieldType, input: ByteReader): FieldValues[FieldType] {
    switch (type) {
      case 'time':
        return this.#readTime(input);
      case 'byte':
        return input.byte();
      case 'unsigned':
      case 'rounded':
        return input.unsigned();
      case 'signed':
        return input.signed();
      case 'text':
        return input.text();
      case 'ids':
        return readIds(input);
      case 'values':
        return readValues(input);
      case 'sites':
        return readSites(input);
      default:
        return assertUnreachable(type);
    }
  }

  #readCheckpoint(input: ByteReader, into: Records): void {
    const time = this.#advanceTo(input, input.unsigned());
    const records = input.unsigned();
    const lost = input.unsigned();
    const strings = input.unsigned();
    const sites = input.unsigned();
    const shared = input.unsigned();
    const series = input.unsigned();
    const tasks = input.unsigned();
    this.#task = input.unsigned();
    this.#promises = input.unsigned();
    this.#asyncId = input.unsigned();
    const endpoints = input.unsigned();
    const state = { tasks, task: this.#task, promises: this.#promises, asyncId: this.#asyncId, endpoints };
    into.checkpoint(time, { records, lost, strings, sites, shared, series, ...state });
  }
}

function readSites(input: ByteReader): Site[] {
  const sites: Site[] = [];
  for (let rest = input.unsigned(); rest > 0; rest--) {
    const site = { kind: input.byte(), name: input.text(), line: input.unsigned(), column: input.unsigned() };
    const values = readValues(input);
    sites.push(values.length === 0 ? site : { ...site, ...decodeSiteFacts(values) });
  }
  return sites;
}

export function readValues(input: ByteReader): StoredValue[] {
  const values: StoredValue[] = [];
  for (let rest = input.unsigned(); rest > 0; rest--) {
    const doubled = input.unsigned();
    values.push((doubled & 1) === 1 ? input.text() : doubled / 2);
  }
  return values;
}

export function readIds(input: ByteReader): number[] {
  const ids: number[] = [];
  for (let rest = input.unsigned(); rest > 0; rest--) ids.push(input.unsigned());
  return ids;
}
