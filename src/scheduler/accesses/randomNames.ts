// Follows the names of `mkdtemp` and the ids of processes, which differ in each run, to tell whether they decide anything.
//
// Such a *name* is recognized by its value, wherever it was stored, and so is each text that contains it.
//
//     await writeFile(`${folder}/${process.pid}.log`, '');     a path or a printed text decides nothing
//     if (process.pid % 2 === 0) …                             any other use may

import path, { dirname, resolve } from 'node:path';
import { types } from 'node:util';
import { entryOf } from '../../model/entryOf.ts';
import { anyKey } from '../../model/facts/consumers.ts';
import type { ValueRow } from './derivedValues.ts';
import type { Call, Frame } from './frames.ts';
import { stateOf } from './heap.ts';
import { isOutputCaptured, printerNames } from './printedTimes.ts';
import { keyReadBy } from './timeFields.ts';

const processIds: Readonly<Record<string, number>> = { pid: process.pid, ppid: process.ppid };
const storingRoles: ReadonlySet<string> = new Set(['declaration', 'parameter', 'item', 'setVariable', 'setField']);
const passingUses: ReadonlySet<unknown> = new Set(['dropped', 'awaited', 'returned', 'yielded', 'member']);
/** `mkdtemp` appends so many characters. */
const randomLength = 6;

export class RandomNames {
  readonly #onDependence: () => void;
  readonly #carriers = listCarriers();
  readonly #printers: ReadonlySet<unknown> = new Set(printerNames.map((name) => console[name]));
  readonly #names = new Set<string | number>();
  /** The folders whose listings have a name. */
  readonly #parents = new Set<string>();
  /** The keys of the fields that may have a name. */
  readonly #keys = new Set<string>();
  /** By spot: how many names its next value is computed from. If it contains fewer, one was used for arithmetic. */
  readonly #expected = new Map<Frame, Map<number, number>>();
  #hasGap = false;

  constructor(onDependence: () => void) {
    this.#onDependence = onDependence;
  }

  /** Call this with each result of `mkdtemp`. Only a text can be followed. */
  noteCreated(created: unknown): void {
    if (typeof created !== 'string') return this.#onDependence();
    this.#add(created.slice(-randomLength));
    this.#parents.add(resolve(dirname(created)));
  }

  /** The order of a listing depends on the names in it. */
  noteListing(folder: unknown): void {
    if (this.#parents.has(resolve(String(folder)))) this.#onDependence();
  }

  /** Call this when code runs whose reads are not all seen. */
  noteGap(): void {
    this.#hasGap = true;
    if (this.#names.size > 0) this.#onDependence();
  }

  noteValue(row: ValueRow): void {
    const { spot, start, frame, value } = row;
    this.#noteProcessId(row);
    if (start.unseenKeys?.some((key) => Object.hasOwn(processIds, key) || this.#keys.has(key))) this.#onDependence();
    if (this.#names.size === 0) return;
    const count = this.#countIn(value);
    const expected = this.#expected.get(frame);
    if (count < (expected?.get(spot.index) ?? 0)) this.#onDependence();
    expected?.delete(spot.index);
    const isHarmless = count > 0 ? this.#passOn(row, count) : !this.#searchesNames(row);
    if (!isHarmless) this.#onDependence();
  }

  #add(name: string | number): void {
    this.#names.add(name);
    if (this.#hasGap) this.#onDependence();
  }

  /** Another number can be equal to an id, so an id counts only once the program has read it. */
  #noteProcessId({ spot, value }: ValueRow): void {
    if (value !== processIds.pid && value !== processIds.ppid) return;
    const key = keyReadBy(spot);
    if (key === anyKey || Object.hasOwn(processIds, key ?? '')) this.#add(value as number);
  }

  #countIn(value: unknown): number {
    if (typeof value !== 'string') return Number(this.#names.has(value as number));
    let count = 0;
    for (const name of this.#names) count += value.split(String(name)).length - 1;
    return count;
  }

  /** Returns false if the name goes where it may decide something. */
  #passOn({ spot, frame }: ValueRow, count: number): boolean {
    const { consumer } = spot;
    // No spot need show what happens to an array literal.
    if (spot.use === 'member' && /^\d/.test(spot.memberKey ?? '0')) return false;
    if (spot.role === 'setField' || spot.use === 'member') this.#keys.add(spot.memberKey ?? spot.key ?? anyKey).add(anyKey);
    if (storingRoles.has(spot.role)) return true;
    if (spot.derivedSpot !== undefined) {
      const expected = entryOf(this.#expected, frame, () => new Map<number, number>());
      expected.set(spot.derivedSpot, (expected.get(spot.derivedSpot) ?? 0) + count);
      return true;
    }
    if (consumer?.kind === 'argument' || consumer?.kind === 'receiver') return this.#onlyCarries(frame.callOf(consumer.call));
    return passingUses.has(spot.use);
  }

  #onlyCarries({ isProbed, callee }: Call): boolean {
    return isProbed || this.#carriers.has(callee) || (this.#printers.has(callee) && !isOutputCaptured());
  }

  /** Whether a built-in gets a collection with a name, as `sort` does. */
  #searchesNames({ spot: { consumer }, frame, value }: ValueRow): boolean {
    if (consumer?.kind !== 'argument' && consumer?.kind !== 'receiver') return false;
    const call = frame.callOf(consumer.call);
    if (this.#onlyCarries(call)) return false;
    const open = new Set([value]);
    for (const each of open) {
      if (this.#countIn(each) > 0) return true;
      const isCollection = !types.isProxy(each) && (Array.isArray(each) || types.isSet(each));
      if (isCollection) for (const item of stateOf(each)) open.add(item);
    }
    return false;
  }
}

/** These built-ins use a name as a path, or keep it whole. */
function listCarriers(): ReadonlySet<unknown> {
  const modules = [path, process.getBuiltinModule('fs'), process.getBuiltinModule('fs/promises')];
  const members = modules.flatMap((module) => Object.values(Object.getOwnPropertyDescriptors(module)).map(({ value }) => value));
  const functions = members.filter((each) => typeof each === 'function' && each !== path.matchesGlob);
  const { push, map, forEach } = Array.prototype;
  return new Set([...functions, push, map, forEach, String, Number.prototype.toString, Error, JSON.stringify, process.chdir]);
}
