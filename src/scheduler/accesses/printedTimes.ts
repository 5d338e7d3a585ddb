// Prints `…` in place of each time, so that runs which differ only in their times have one outcome. times.ts defines the terms.
//
//     console.log(`job ${id} took ${ms} ms`)      job 7 took … ms
//
// A time stays in a line that has its digits once more, because it is not known which of the two it is.

import { types } from 'node:util';
import { entryOf } from '../../model/entryOf.ts';
import { intercept, whileReplaced } from '../../tracer/base/patch.ts';
import { findOwner } from '../findOwner.ts';
import type { ValueRow } from './derivedValues.ts';
import type { Call, Frame } from './frames.ts';

export const printerNames = ['log', 'info', 'warn', 'error', 'debug', 'table', 'dir'] as const;
const placeholder = '…';
const stopwatchTime = /(?<=: )\d[\d.:]*(?=m?s| \()/;

export class PrintedTimes {
  /** Maps each text that was joined from several parts to the times among them. */
  readonly #joined = new Map<unknown, readonly string[]>();
  /** By spot: the times within its next value. */
  readonly #pending = new Map<Frame, Map<number, string[]>>();
  readonly #arguments = new WeakMap<Call, string[]>();

  /** Call this for each time, before it is passed on. */
  noteTime({ spot, frame, value }: ValueRow): void {
    const marks = this.#pending.get(frame);
    const parts = marks?.get(spot.index);
    marks?.delete(spot.index);
    if (parts !== undefined && typeof value === 'string') this.#joined.set(value, parts);
    if (spot.derivedSpot !== undefined) this.noteParts(frame, spot.derivedSpot, [value]);
  }

  /** The result of a conversion is a time as a whole, unless it is made from a joined text. */
  noteConversion({ caller, facts }: Call, time: unknown): void {
    if (this.#joined.has(time)) this.noteParts(caller, facts.result!, [time]);
  }

  noteParts(frame: Frame, spot: number, times: readonly unknown[]): void {
    const marks = entryOf(this.#pending, frame, () => new Map<number, string[]>());
    entryOf(marks, spot, (): string[] => []).push(...this.#textsOf(times));
  }

  notePrinted(call: Call, times: readonly unknown[]): void {
    this.#arguments.set(call, [...(this.#arguments.get(call) ?? []), ...this.#textsOf(times)]);
  }

  /** The texts of the times that a call of the console has got. */
  textsOf(call: Call | undefined): readonly string[] {
    return (call && this.#arguments.get(call)) ?? [];
  }

  #textsOf(times: readonly unknown[]): readonly string[] {
    return times.flatMap((time) => this.#joined.get(time) ?? (types.isDate(time) ? textsOfDate(time) : String(time)));
  }
}

/** Whether the program has replaced `write` of a standard stream, and so can read what it prints. */
export function isOutputCaptured(): boolean {
  return Object.hasOwn(process.stdout, 'write') || Object.hasOwn(process.stderr, 'write');
}

/** As the console and a template show it. */
function textsOfDate(date: Date): readonly string[] {
  return Number.isNaN(date.getTime()) ? [] : [date.toISOString(), date.toString()];
}

/** @param currentTexts - returns the texts of the times that the running call has got */
export function hidePrintedTimes(currentTexts: () => readonly string[]): void {
  for (const name of printerNames)
    intercept(console, name, (print, self, args) => {
      const texts = currentTexts();
      const call = (): unknown => Reflect.apply(print, self, args);
      return texts.length === 0 ? call() : whileRewriting((line) => withoutTimes(line, texts), call);
    });
  for (const name of ['timeLog', 'timeEnd'])
    intercept(console, name, (print, self, args) => {
      const hide = (line: string): string => line.replace(stopwatchTime, placeholder);
      return whileRewriting(hide, () => Reflect.apply(print, self, args));
    });
}

/** The two streams often inherit one method. */
function whileRewriting(rewrite: (line: string) => string, print: () => unknown): unknown {
  const within = (owner: object, action: () => unknown): unknown => {
    const { write } = owner as NodeJS.WriteStream;
    const rewriting = function (this: unknown, line: unknown, ...rest: unknown[]): unknown {
      return Reflect.apply(write, this, [rewrite(String(line)), ...rest]);
    };
    return whileReplaced(owner, 'write', rewriting, action);
  };
  const ofOutput = findOwner(process.stdout, 'write')!;
  const ofErrors = findOwner(process.stderr, 'write')!;
  return within(ofOutput, ofErrors === ofOutput ? print : () => within(ofErrors, print));
}

function withoutTimes(line: string, texts: readonly string[]): string {
  let result = line;
  for (const text of new Set(texts)) {
    const escaped = text.replace(/\W/g, '\\$&');
    const pattern = new RegExp(`(?<!\\d\\.?)${escaped}(?!\\.?\\d)`, 'g');
    const isCertain = line.match(pattern)?.length === texts.filter((each) => each === text).length;
    if (isCertain) result = result.replace(pattern, placeholder);
  }
  return result;
}
