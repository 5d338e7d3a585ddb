// Replays the changes of a thread's recording level as spans: `watch` where it has less detail, and `look` for each closer look.

import { spanCode } from '../../model/codes.ts';
import { type LevelOption, lookReasons, type TraceLevel, tickNs } from '../../model/contract/levels.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';
import { createSpan, type ReplayedSpan } from './replayedSpan.ts';

/** A change takes two bytes in a file, and hundreds in memory. The tracer writes other records in between. */
const minRecordsPerChange = 3;
const freeChanges = 100;

export const throttledNote: string = `Under heavy load, level watch has omitted most calls that took less than ${tickNs / 1e6} ms.`;

export class Levels {
  readonly #texts: TraceTexts;
  readonly #spans: ReplayedSpan[] = [];
  #hasFullDetail: boolean;

  constructor(option: LevelOption, texts: TraceTexts) {
    this.#texts = texts;
    this.#hasFullDetail = option !== 'watch';
  }

  get level(): TraceLevel {
    if (!this.#hasFullDetail) return 'watch';
    return this.hasSpans ? 'mixed' : 'full';
  }

  /** Whether the thread has recorded a level. One at level `watch` without such a record has all its calls, callbacks and messages. */
  get hasSpans(): boolean {
    return this.#spans.length > 0;
  }

  get isWatching(): boolean {
    return this.#spans.at(-1)?.kind === spanCode.watch;
  }

  /** Whether the thread has been at level `watch` at any time since `timeNs`. */
  hasWatchedSince(timeNs: number): boolean {
    return this.isWatching || (this.#spans.at(-1)?.startNs ?? -1) > timeNs;
  }

  /** `records`: how many the thread has so far. @throws TraceFormatError if there are implausibly many changes */
  startWatch(timeNs: number, name: string, records: number): void {
    this.#start(spanCode.watch, timeNs, this.#texts.intern(name), records);
  }

  startLook(timeNs: number, reason: number, records: number): void {
    this.#hasFullDetail = true;
    this.#start(spanCode.look, timeNs, this.#texts.intern(lookReasons[reason] ?? ''), records);
  }

  /** The last span lasts as long as its thread. `threadEndNs`: NaN while it runs. */
  spansUntil(threadEndNs: number): readonly ReplayedSpan[] {
    return this.#spans.map((span) => (Number.isNaN(span.endNs) ? { ...span, endNs: Math.max(span.startNs, threadEndNs) } : span));
  }

  #start(kind: number, timeNs: number, name: number, records: number): void {
    const last = this.#spans.at(-1);
    // Each file of a thread repeats the level.
    if (last?.kind === kind && last.name === name) return;
    const maxChanges = freeChanges + Math.floor(records / minRecordsPerChange);
    if (this.#spans.length >= maxChanges)
      throw new TraceFormatError('TRACE_DAMAGED', `expected at most ${maxChanges} changes of the recording level so far, found more`);
    if (last !== undefined) last.endNs = timeNs;
    this.#spans.push(createSpan(kind, timeNs, Number.NaN, name, -1));
  }
}

/** The level of a trace whose threads have these. */
export function combineLevels(threads: readonly Levels[]): TraceLevel {
  const first = threads[0]?.level ?? 'full';
  return threads.every(({ level }) => level === first) ? first : 'mixed';
}
