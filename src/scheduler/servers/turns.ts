// Numbers the commands of all threads of a run, so that they reach their servers one at a time.
//
// A thread takes turn 7 by creating the file `7.taken`, which only one can do, and creates `7.ended` when its answer has arrived.
// It can also reserve turn 9. The others then take turn 8, and find that turn 9 is the last one and has not ended.
// `9.used` tells them that its command has left.

import { constants } from 'node:fs';
import { join } from 'node:path';
import type { Method } from '../../tracer/base/patch.ts';
import type { Internals } from '../internals.ts';
import { realMs } from '../virtualTime.ts';

export class Turns {
  readonly #folder: string;
  readonly #exists: Method;
  readonly #writeFile: Method;
  #last = 0;
  /** Of the turns up to `#lastChecked`: those that had not ended at the last look. */
  #open: number[] = [];
  #lastChecked = 0;
  /** By turn: when this thread has first seen that it is taken, and that it is used. */
  readonly #seenAtMs = { taken: new Map<number, number>(), used: new Map<number, number>() };

  /** Create it before the functions for files are replaced. */
  constructor({ binding }: Internals, folder: string) {
    const files = binding('fs');
    this.#folder = folder;
    this.#exists = (files.existsSync as Method).bind(files);
    this.#writeFile = (files.writeFileUtf8 as Method).bind(files);
  }

  /** The one before the first free turn. */
  get last(): number {
    while (this.#has(`${this.#last + 1}.taken`)) this.#last++;
    return this.#last;
  }

  /** Takes and returns the first free turn from `wanted` on. */
  take(wanted: number): number {
    let turn = wanted;
    while (!this.tryToTake(turn)) turn++;
    return turn;
  }

  reserve(wanted: number): number {
    const turn = this.take(wanted);
    this.#create(`${turn}.reserved`);
    return turn;
  }

  isReserved(turn: number): boolean {
    return this.#has(`${turn}.reserved`);
  }

  /** Returns the reserved turn, whose command leaves now. */
  use(turn: number): number {
    this.#create(`${turn}.used`);
    return turn;
  }

  isUsed(turn: number): boolean {
    return this.#has(`${turn}.used`);
  }

  tryToTake(turn: number): boolean {
    return this.#create(`${turn}.taken`);
  }

  end(turn: number): void {
    this.#create(`${turn}.ended`);
  }

  /** The earlier turns that have not ended. */
  openBefore(turn: number): readonly number[] {
    const { last } = this;
    while (this.#lastChecked < last) this.#open.push(++this.#lastChecked);
    this.#open = this.#open.filter((each) => !this.#hasEnded(each));
    return this.#open.filter((each) => each < turn);
  }

  #hasEnded(turn: number): boolean {
    return turn === 0 || this.#has(`${turn}.ended`);
  }

  /** Whether it has ended, or has been taken for this long. The time of a reserved turn starts again when it is used. */
  isOver(turn: number, patienceMs: number): boolean {
    if (this.#hasEnded(turn)) return true;
    if (turn > this.last) return false;
    const seenAtMs = this.isUsed(turn) ? this.#seenAtMs.used : this.#seenAtMs.taken;
    if (!seenAtMs.has(turn)) seenAtMs.set(turn, realMs());
    return realMs() - seenAtMs.get(turn)! >= patienceMs;
  }

  #has(name: string): boolean {
    return this.#exists(join(this.#folder, name)) === true;
  }

  /** Returns false if the file exists. No other error may stop the program, which can outlive the folder. */
  #create(name: string): boolean {
    try {
      this.#writeFile(join(this.#folder, name), '', constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600);
      return true;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code !== 'EEXIST';
    }
  }
}
