// What the probes have shown during one step, so that two passes of a loop can be compared.

import { basename } from 'node:path';
import { types } from 'node:util';
import type { ProbedFunction } from '../../model/facts/consumers.ts';
import { isInPackage } from '../../model/userCode.ts';
import type { Frame } from './frames.ts';
import { isNativeIterator, stateOf } from './heap.ts';

export interface TraceEntry {
  readonly within: ProbedFunction;
  readonly spot: number;
  readonly frame: Frame;
  readonly value: unknown;
  /** Whether the value is part of a condition, also within a function that the condition calls. */
  isTested: boolean;
}

/** A step with more entries is no pass of a loop that polls. */
const maxEntries = 2000;

export class StepTrace {
  readonly entries: TraceEntry[] = [];
  /** The steps that created the loops over collections which advanced in this step, and the promises which it settled. */
  readonly progressOn: number[] = [];

  add(within: ProbedFunction, spot: number, frame: Frame, value: unknown): void {
    if (this.entries.length === maxEntries) return this.noteProgress(0);
    this.entries.push({ within, spot, frame, value, isTested: false });
    const { use, first = spot } = within.spots[spot]!;
    if (use !== 'tested') return;
    const start = this.entries.findLastIndex((entry) => entry.frame === frame && (entry.spot < first || entry.spot > spot));
    for (const entry of this.entries.slice(start + 1)) entry.isTested = true;
  }

  noteProgress(bornAt: number): void {
    if (!this.progressOn.includes(bornAt)) this.progressOn.push(bornAt);
  }
}

/** Returns the line of the user's last condition among the entries, or else the user's last line, such as `lock.js:4`. */
export function lineOfLoop(entries: readonly TraceEntry[]): string {
  const ofUser = entries.filter(({ within }) => !isInPackage(within.file));
  const { within, spot } = ofUser.findLast(({ isTested }) => isTested) ?? ofUser.at(-1) ?? entries.at(-1)!;
  return `${basename(within.file)}:${within.spots[spot]!.line}`;
}

/** Deeper objects count as different. */
const maxDepth = 4;

/** Whether two iterations of a loop saw equivalent values. `isOwn` says whether one of the two iterations created an object. */
export function areAlike(value: unknown, earlier: unknown, isOwn: (object: object) => boolean, depth: number = 0): boolean {
  if (Object.is(value, earlier)) return true;
  if (Object(value) !== value || Object(earlier) !== earlier || depth === maxDepth) return false;
  const object = value as object;
  if (types.isProxy(object) || types.isProxy(earlier) || isNativeIterator(object) || (depth === 0 && !isOwn(object))) return false;
  // The probes show what these lead to when they are used.
  if (typeof object === 'function' || types.isPromise(object) || types.isGeneratorObject(object) || isTimer(object)) return isOwn(object);
  const state = stateOf(object);
  const earlierState = stateOf(earlier as object);
  return state.length === earlierState.length && state.every((part, at) => areAlike(part, earlierState[at], isOwn, depth + 1));
}

function isTimer(object: object): boolean {
  return Object.hasOwn(object, '_idleNext');
}
