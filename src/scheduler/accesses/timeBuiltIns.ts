// The built-ins whose use of a time is known. Any other one that gets a time may decide by it. times.ts defines the terms.

import { performance } from 'node:perf_hooks';
import { printerNames } from './printedTimes.ts';

export interface TimeBuiltIns {
  /** These return a reading. */
  readonly clocks: ReadonlySet<unknown>;
  /** These read a clock only to print it. */
  readonly stopwatches: ReadonlySet<unknown>;
  readonly printers: ReadonlySet<unknown>;
  /** These compute their result from their receiver and their arguments, and do nothing else with them. */
  readonly conversions: ReadonlySet<unknown>;
  /** These keep, copy or pass on the objects that they get, and never use a named field of one. */
  readonly containers: ReadonlySet<unknown>;
  readonly stringify: unknown;
}

/** Call it after the tracer and the scheduler have patched the built-ins, and before the program runs. */
export function describeTimeBuiltIns(): TimeBuiltIns {
  const EventEmitter = process.getBuiltinModule('events');
  const collections = [Array, Map, Set, Promise].flatMap((each) => [...methodsOf(each), ...methodsOf(each.prototype), each]);
  const ofArrays: object = Object.getPrototypeOf([].values());
  const iterators = [Object.getPrototypeOf(ofArrays), ofArrays, Object.getPrototypeOf(function* () {}).prototype];
  return {
    clocks: new Set([Date, Date.now, performance.now, process.hrtime.bigint, process.uptime]),
    stopwatches: new Set([console.time, console.timeLog, console.timeEnd]),
    printers: new Set(printerNames.map((name) => console[name])),
    conversions: new Set([
      ...[Number, String, Date],
      ...methodsOf(String.prototype, /^(?:padStart|padEnd|slice|substring|toString|trim)$/),
      ...[Math, Number.prototype, BigInt.prototype].flatMap((each) => methodsOf(each)),
      ...methodsOf(Date.prototype, /^(?:get|to|valueOf)/),
    ]),
    containers: new Set([
      ...collections,
      ...[...iterators, EventEmitter.prototype].flatMap((each) => methodsOf(each)),
      ...[Object, Object.freeze, Object.keys, Function.prototype.bind, Function.prototype.call, Function.prototype.apply],
      // The classes and functions of the program inherit from these two.
      ...[EventEmitter, Function.prototype],
      ...[structuredClone, setTimeout, setImmediate, process.nextTick],
    ]),
    stringify: JSON.stringify,
  };
}

function methodsOf(owner: object, names: RegExp = /./): readonly unknown[] {
  const keys = Object.getOwnPropertyNames(owner).filter((key) => key !== 'constructor' && names.test(key));
  const properties = keys.map((key) => Reflect.getOwnPropertyDescriptor(owner, key)!);
  return properties.map(({ value }) => value).filter((value) => typeof value === 'function');
}
