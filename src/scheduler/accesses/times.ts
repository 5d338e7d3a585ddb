// Follows each reading of a clock, to tell whether it decides more than the length of a sleep or the digits in a printed line.
//
// A *time* is a reading or anything computed from one: a number, a text or a `Date`.
//
//     const start = Date.now();                         the call and the variable are times
//     console.log(`took ${Date.now() - start} ms`);     so is the text, which is only printed
//     const order = { id, createdAt: new Date() };      timeFields.ts follows it from here
//     if (Date.now() > deadline) …                      any other use makes the program depend on the clock

import { basename } from 'node:path';
import { types } from 'node:util';
import { attempt } from '../../model/attempt.ts';
import { DerivedValues, listDurations, type ValueRow } from './derivedValues.ts';
import { FileTimeReads } from './fileTimeReads.ts';
import type { Call, Frame } from './frames.ts';
import type { Heap } from './heap.ts';
import type { Platform } from './platform.ts';
import { isOutputCaptured, PrintedTimes } from './printedTimes.ts';
import type { TimeBuiltIns } from './timeBuiltIns.ts';
import { keyReadBy, TimeFields } from './timeFields.ts';

const targetRoles: ReadonlySet<string> = new Set(['declaration', 'parameter', 'item', 'setVariable']);

export class Times {
  readonly printed: PrintedTimes = new PrintedTimes();
  readonly ofFiles: FileTimeReads = new FileTimeReads();
  readonly #onDependence: (origin: string) => void;
  readonly #onSleep: () => void;
  readonly #builtIns: TimeBuiltIns;
  readonly #durations = listDurations();
  readonly #derived = new DerivedValues();
  readonly #fields: TimeFields;
  /** The origins of all readings so far. */
  readonly #origins = new Set<string>();
  /** The times in top-level variables, which other files can import. */
  readonly #exportable = new Map<unknown, { readonly origin: string; readonly file: string }>();
  readonly #readingCalls = new WeakSet<Call>();
  #hasGap = false;

  /**
   * @param onDependence - gets the origin of a time that may decide something
   * @param onSleep - is called when a time becomes the duration of a timer
   */
  constructor(heap: Heap, platform: Platform, builtIns: TimeBuiltIns, onDependence: (origin: string) => void, onSleep: () => void) {
    this.#onSleep = onSleep;
    this.#onDependence = onDependence;
    this.#builtIns = builtIns;
    this.#fields = new TimeFields(heap, platform, builtIns, onDependence);
  }

  isClock(value: unknown): boolean {
    return this.#builtIns.clocks.has(value);
  }

  /** Call this for each reading by the program. `call` is the running call of a function without probes. */
  noteReading(call: Call | undefined, origin: string): void {
    if (this.#builtIns.stopwatches.has(call?.callee) && this.#printsStopwatches()) return;
    const isAnnounced = call !== undefined && this.isClock(call.callee) && !this.#readingCalls.has(call);
    if (!isAnnounced || this.#hasGap) return this.#onDependence(origin);
    this.#readingCalls.add(call);
    this.#origins.add(origin);
    if (!this.#derived.passToSpot(call.caller, call.facts.result, origin)) this.#onDependence(origin);
  }

  /** Node.js prints them with the current `console.log`. */
  #printsStopwatches(): boolean {
    return this.#builtIns.printers.has(Reflect.getOwnPropertyDescriptor(console, 'log')?.value) && !isOutputCaptured();
  }

  /** Call this when code runs whose reads are not all seen. */
  noteGap(): void {
    this.#hasGap = true;
    for (const origin of this.#origins) this.#onDependence(origin);
    this.#origins.clear();
  }

  noteNotUnderstood(): void {
    this.#fields.noteNotUnderstood();
  }

  /** Call this when a function starts that reads these fields without a spot. */
  noteUnseenKeys(keys: readonly string[]): void {
    this.#fields.noteUnseenKeys(keys);
  }

  /** Call this when a promise job or a callback starts, whose opaque code can use the `handed` values. */
  noteJob(handed: readonly unknown[]): void {
    this.#fields.noteOpaqueUse(handed);
  }

  noteValue(row: ValueRow): void {
    this.#fields.noteHolder(row);
    const fileReader = this.ofFiles.findReader(row);
    if (fileReader !== undefined) this.#onDependence(fileReader);
    // This field is a reading too, but no call announces it.
    if (keyReadBy(row.spot) === 'timeOrigin') this.#onDependence(`${basename(row.file)}:${row.spot.line}`);
    if (this.#origins.size === 0) return;
    const unseen = this.#derived.findUnseenParameter(row) ?? this.#findExported(row);
    if (unseen !== undefined) this.#onDependence(unseen);

    const origin = this.#derived.takeOrigin(row) ?? this.#fields.findOrigin(row);
    if (origin === undefined) this.#noteOtherValue(row);
    else if (!this.#passOn(row, origin)) this.#onDependence(origin);
  }

  /** Returns false if the time goes where it is not followed. */
  #passOn(row: ValueRow, origin: string): boolean {
    const { spot, frame, value, variable } = row;
    const { consumer } = spot;
    if (!canBeTime(value)) return false;
    this.printed.noteTime(row);
    if (targetRoles.has(spot.role)) {
      if (variable?.scope.exportedNames?.includes(spot.key!)) return false;
      if (variable?.scope.isModule) this.#exportable.set(value, { origin, file: row.file });
      return this.#derived.passToVariable(row, origin);
    }
    if (spot.role === 'setField' || spot.use === 'member') return this.#fields.store(row, origin);
    if (spot.derivedSpot !== undefined) return this.#derived.passToSpot(frame, spot.derivedSpot, origin);
    if (consumer?.kind === 'argument') return this.#passToCall(frame.callOf(consumer.call), consumer.position, value, origin);
    if (consumer?.kind === 'receiver') return this.#passToConversion(frame.callOf(consumer.call), value, origin);
    return spot.use === 'dropped' || this.#derived.passToCaller(row, origin);
  }

  #passToCall(call: Call, position: number, time: unknown, origin: string): boolean {
    if (call.isProbed) return this.#derived.passToParameter(call, position, origin);
    if (this.#durations.get(call.callee) === position) {
      this.#onSleep();
      return true;
    }
    if (!this.#builtIns.printers.has(call.callee)) return this.#passToConversion(call, time, origin);
    this.printed.notePrinted(call, [time]);
    return !isOutputCaptured();
  }

  #passToConversion(call: Call, time: unknown, origin: string): boolean {
    if (!this.#builtIns.conversions.has(call.callee) || !this.#derived.passToSpot(call.caller, call.facts.result, origin)) return false;
    this.printed.noteConversion(call, time);
    return true;
  }

  /** The value is no time, but it may lead to a field that has one. */
  #noteOtherValue({ spot, start, frame, value }: ValueRow): void {
    const { consumer } = spot;
    if (consumer?.kind === 'argument' || consumer?.kind === 'receiver') this.#noteArgument(frame.callOf(consumer.call), value);
    else if (spot.use === 'returned' && !start.isAsync) this.#noteResult(frame, value);
  }

  #noteArgument(call: Call, value: unknown): void {
    if (call.isProbed) return;
    const { callee, handed } = call;
    const hasReplacer = handed.some((each) => each !== callee && typeof each === 'function');
    if (callee === this.#builtIns.stringify && !hasReplacer) return this.#noteStringified(call, value);
    this.#fields.noteOpaqueUse(handed, callee === undefined);
    if (!this.#builtIns.printers.has(callee)) return;
    const stored = this.#fields.listWithin(value);
    if (stored.length > 0 && isOutputCaptured()) for (const { origin } of stored) this.#onDependence(origin);
    const times = stored.map((each) => each.value);
    this.printed.notePrinted(call, times);
  }

  /** The text of an object with a time is a time. */
  #noteStringified({ caller, facts }: Call, value: unknown): void {
    for (const time of this.#fields.listWithin(value)) {
      if (this.#derived.passToSpot(caller, facts.result, time.origin)) this.printed.noteParts(caller, facts.result!, [time.value]);
      else this.#onDependence(time.origin);
    }
  }

  /** As for the result of `toJSON`, or of a getter that a built-in calls. */
  #noteResult({ startedBy, handedToCaller }: Frame, value: unknown): void {
    if (startedBy === undefined) this.#fields.noteOpaqueUse([...handedToCaller, value]);
  }

  /** The exports of a module can be read under any name, also from the result of `require`, and by opaque code. */
  #findExported({ file, spot, value }: ValueRow): string | undefined {
    if (this.#exportable.size === 0) return undefined;
    if (!types.isModuleNamespaceObject(value)) {
      const exported = this.#exportable.get(value);
      const mayBeImport = spot.role === 'import' || spot.role === 'field' || spot.memberKey !== undefined;
      return mayBeImport && exported?.file !== file ? exported?.origin : undefined;
    }
    const members = Reflect.ownKeys(value as object).map((key) => attempt(() => Reflect.get(value as object, key)));
    return this.#exportable.get(members.find((each) => this.#exportable.has(each)))?.origin;
  }
}

/** A boolean or a missing value would be a decision already. */
function canBeTime(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'bigint' || typeof value === 'string' || types.isDate(value);
}
