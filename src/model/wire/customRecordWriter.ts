// Encodes the records of async resources, messages, marks and shared memory that are frequent or depend on earlier records.

import { maskSecrets } from '../texts/secrets.ts';
import type { Nanoseconds } from '../units.ts';
import { putSigned, putUnsigned } from './byteWriter.ts';
import { maskRecordText } from './maskRecords.ts';
import { op, type PlainRecordName } from './opcodes.ts';
import type { Checkpoint, Records, StreamState } from './records.ts';
import { TaskRecordWriter } from './taskRecordWriter.ts';

export class CustomRecordWriter extends TaskRecordWriter implements Omit<Records, PlainRecordName> {
  private lastAsyncId = 0;
  #endpoints = 0;

  /** The last endpoint id that was assigned. */
  get endpoints(): number {
    return this.#endpoints;
  }

  /** Every text of a record is masked here or in `RecordWriter`, so that no file has the original. */
  protected text(opcode: number, text: string, markKind?: number): void {
    this.output.text(maskRecordText(maskSecrets, opcode, text, markKind));
  }

  protected ids(ids: readonly number[]): void {
    this.output.unsigned(ids.length);
    for (let index = 0; index < ids.length; index++) this.output.unsigned(ids[index]!);
  }

  createdAt(site: number): void {
    this.beginRecord(op.createdAt);
    this.output.unsigned(site);
    this.output.endRecord();
  }

  asyncInit(time: Nanoseconds, asyncId: number, type: number, trigger: number): void {
    this.advanceTo(time);
    this.asyncInitNow(asyncId, type, trigger);
  }

  asyncInitNow(asyncId: number, type: number, trigger: number): void {
    const { output } = this;
    const at = putUnsigned(output.bytes, this.#startAsync(op.asyncInit, asyncId), type);
    output.commit(putSigned(output.bytes, at, asyncId - trigger), 1);
  }

  asyncBefore(time: Nanoseconds, asyncId: number): void {
    this.advanceTo(time);
    this.asyncBeforeNow(asyncId);
  }

  asyncBeforeNow(asyncId: number): void {
    this.output.commit(this.#startAsync(op.asyncBefore, asyncId), 1);
  }

  asyncAfter(time: Nanoseconds, asyncId: number): void {
    this.advanceTo(time);
    this.asyncAfterNow(asyncId);
  }

  asyncAfterNow(asyncId: number): void {
    this.output.commit(this.#startAsync(op.asyncAfter, asyncId), 1);
  }

  /** Writes the opcode, the time and the async id. @returns the offset of the record's next field */
  #startAsync(opcode: number, asyncId: number): number {
    const difference = asyncId - this.lastAsyncId;
    this.lastAsyncId = asyncId;
    return putSigned(this.output.bytes, this.start(opcode), difference);
  }

  asyncCancel(time: Nanoseconds, asyncId: number): void {
    this.advanceTo(time);
    this.output.commit(this.#startAsync(op.asyncCancel, asyncId), 1);
  }

  asyncAborts(asyncId: number): void {
    this.beginRecord(op.asyncAborts);
    this.output.signed(asyncId - this.lastAsyncId);
    this.lastAsyncId = asyncId;
    this.output.endRecord();
  }

  endpoint(transport: number, key: string): void {
    this.beginRecord(op.endpoint);
    this.#endpoints++;
    this.output.byte(transport);
    this.text(op.endpoint, key);
    this.output.endRecord();
  }

  send(time: Nanoseconds, endpoint: number, bytes: number, moved: readonly number[]): void {
    this.beginTimedRecord(op.send, time);
    this.output.unsigned(endpoint);
    this.output.unsigned(bytes);
    this.ids(moved);
    this.output.endRecord();
  }

  receive(time: Nanoseconds, endpoint: number, bytes: number, moved: readonly number[]): void {
    this.beginTimedRecord(op.receive, time);
    this.output.unsigned(endpoint);
    this.output.unsigned(bytes);
    this.ids(moved);
    this.output.endRecord();
  }

  write(time: Nanoseconds, endpoint: number, start: number, bytes: number): void {
    this.#stream(op.write, time, endpoint, start, bytes);
  }

  read(time: Nanoseconds, endpoint: number, start: number, bytes: number): void {
    this.#stream(op.read, time, endpoint, start, bytes);
  }

  #stream(opcode: number, time: number, endpoint: number, start: number, bytes: number): void {
    this.beginTimedRecord(opcode, time);
    this.output.unsigned(endpoint);
    this.output.unsigned(start);
    this.output.unsigned(bytes);
    this.output.endRecord();
  }

  http(time: Nanoseconds, endpoint: number, mark: number, offset: number, name: string, status: number, sequel: number): void {
    this.beginTimedRecord(op.http, time);
    this.output.unsigned(endpoint);
    this.output.byte(mark);
    this.output.unsigned(offset);
    this.text(op.http, name);
    this.output.unsigned(status);
    this.output.byte(sequel);
    this.output.endRecord();
  }

  mark(time: Nanoseconds, kind: number, text: string): void {
    this.beginTimedRecord(op.mark, time);
    this.output.byte(kind);
    this.text(op.mark, text, kind);
    this.output.endRecord();
  }

  notify(time: Nanoseconds, duration: number, buffer: number, offset: number, woken: number): void {
    this.beginTimedRecord(op.notify, time);
    this.output.unsigned(duration);
    this.output.unsigned(buffer);
    this.output.unsigned(offset);
    this.output.unsigned(woken);
    this.output.endRecord();
  }

  sleep(time: Nanoseconds, buffer: number, offset: number): void {
    this.beginTimedRecord(op.sleep, time);
    this.output.unsigned(buffer);
    this.output.unsigned(offset);
    this.output.endRecord();
  }

  awake(time: Nanoseconds, result: number): void {
    this.beginTimedRecord(op.awake, time);
    this.output.byte(result);
    this.output.endRecord();
  }

  waitAsync(time: Nanoseconds, promise: number, buffer: number, offset: number, timeout: number): void {
    this.beginTimedRecord(op.waitAsync, time);
    this.output.unsigned(promise === 0 ? 0 : this.promises - promise + 1);
    this.output.unsigned(buffer);
    this.output.unsigned(offset);
    this.output.signed(timeout);
    this.output.endRecord();
  }

  aggregate(mode: number, promise: number, made: number): void {
    this.beginRecord(op.aggregate);
    this.output.byte(mode);
    this.promiseId(promise);
    this.output.unsigned(made);
    this.output.endRecord();
  }

  /** The state to write in a checkpoint at this position. */
  get state(): StreamState {
    return { ...this.taskState, asyncId: this.lastAsyncId, endpoints: this.#endpoints };
  }

  checkpoint(time: Nanoseconds, checkpoint: Checkpoint): void {
    const { output } = this;
    const { records, lost, strings, sites, shared, series, tasks, task, promises, asyncId, endpoints } = checkpoint;
    const whole = this.resumeFrom(time, checkpoint);
    this.beginRecord(op.checkpoint);
    const values = [whole, records, lost, strings, sites, shared, series, tasks, task, promises, asyncId, endpoints];
    for (let index = 0; index < values.length; index++) output.unsigned(values[index]!);
    this.lastAsyncId = asyncId;
    this.#endpoints = endpoints;
    output.endRecord();
  }
}
