// Records of a random program whose calls, promises and timers behave as in Node.js. Most of them settle, some much later than others.

import * as fc from 'fast-check';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { recordedBytes, site } from './recordStream.ts';

interface Step {
  readonly action: number;
  readonly passed: number;
  /** Selects the call, promise or timer that the step is about. */
  readonly choice: number;
}

export const randomProgram: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.record({ action: fc.nat(9), passed: fc.nat(5), choice: fc.nat(1000) }),
  { minLength: 20, maxLength: 300, size: 'max' },
);

/** Returns the records of the steps, in frames of `stepsPerFrame` steps. */
export function programFrames(steps: readonly Step[], stepsPerFrame: number): readonly { readonly payload: Uint8Array }[] {
  const ends = [0];
  const bytes = recordedBytes({}, (records) => {
    const program = new ProgramWriter(records);
    for (const [at, step] of steps.entries()) {
      program.write(step);
      if (at % stepsPerFrame === 0) ends.push(records.output.payload.length);
    }
  });
  return ends.map((start, frame) => ({ payload: bytes.subarray(start, ends[frame + 1]) }));
}

const [functionSite, awaitSite] = [1, 2];
const [timeoutType, fileType] = [1, 2];

interface Call {
  readonly id: number;
  readonly promise: number;
}

class ProgramWriter {
  readonly #records: RecordWriter;
  #time = 0;
  #calls = 1;
  #resources = 1;
  readonly #waiting: Call[] = [];
  readonly #reactions: number[] = [];
  readonly #unsettled: number[] = [];
  readonly #operations: number[] = [];

  constructor(records: RecordWriter) {
    this.#records = records;
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
    for (const type of ['Timeout', 'FSREQCALLBACK']) records.string(type);
  }

  write({ action, passed, choice }: Step): void {
    this.#time += passed;
    const actions = [
      () => this.#call(choice),
      () => this.#resume(choice),
      () => this.#resume(choice),
      () => this.#reactions.push(this.#promise(this.#anyPromise(choice))),
      () => this.#react(choice),
      () => this.#react(choice),
      () => this.#unsettled.push(this.#unsettledPromise(choice)),
      () => this.#settle(take(this.#unsettled, choice)),
      () => this.#start(choice % 2 === 0 ? timeoutType : fileType),
      () => this.#callBack(choice),
    ];
    actions[action]();
  }

  #promise(parent: number): number {
    this.#records.promise(parent);
    return this.#records.promises;
  }

  /** Some are those of `Atomics.waitAsync`. */
  #unsettledPromise(choice: number): number {
    const promise = this.#promise(0);
    if (choice % 3 === 0) this.#records.waitAsync(this.#time, promise, 1, choice % 4, -1);
    return promise;
  }

  /** Prefers new promises. */
  #anyPromise(choice: number): number {
    const { promises } = this.#records;
    return Math.max(0, promises - (choice % 4 === 0 ? choice % (promises + 1) : choice % 5));
  }

  #settle(promise: number | undefined): void {
    if (promise !== undefined) this.#records.settle(this.#time, promise);
  }

  #call(choice: number): void {
    const call = { promise: this.#promise(0), id: ++this.#calls };
    this.#records.enter(this.#time, functionSite);
    this.#continue(call, choice);
  }

  #resume(choice: number): void {
    const call = take(this.#waiting, choice);
    if (call === undefined) return;
    this.#records.resume(this.#time, call.id);
    this.#continue(call, choice >> 1);
  }

  /** Awaits a promise, or ends the call. */
  #continue(call: Call, choice: number): void {
    if (choice % 3 === 0) {
      this.#records.suspend(this.#time, call.id, awaitSite, this.#anyPromise(choice));
      this.#waiting.push(call);
      return;
    }
    if (choice % 7 === 0) this.#records.throwing(call.id);
    else if (choice % 5 === 0) this.#records.returnPromise(call.id, this.#anyPromise(choice));
    this.#records.exit(this.#time, call.id);
    this.#settle(call.promise);
  }

  #react(choice: number): void {
    const promise = take(this.#reactions, choice);
    if (promise === undefined) return;
    this.#records.reactionStart(this.#time, promise);
    if (choice % 4 === 0) this.#call(choice);
    this.#settle(promise);
    this.#records.reactionEnd(this.#time, promise);
  }

  #start(type: number): void {
    this.#records.asyncInit(this.#time, ++this.#resources, type, 0);
    this.#operations.push(this.#resources);
  }

  #callBack(choice: number): void {
    const id = take(this.#operations, choice);
    if (id === undefined) return;
    this.#records.asyncBefore(this.#time, id);
    if (choice % 3 === 0) this.#call(choice);
    this.#records.asyncAfter(this.#time, id);
    // An interval has more than one callback.
    if (choice % 5 === 0) this.#operations.push(id);
  }
}

function take<Item>(items: Item[], choice: number): Item | undefined {
  return items.splice(choice % Math.max(1, items.length), 1)[0];
}
