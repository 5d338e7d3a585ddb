// Replays a run while its program runs, as a live view does, so that the report has only the last records left.
//
// The program must not notice. So the replay uses half of the CPU time that was spare: if the cores were idle for 200 ms during the last
// interval, it may work for 100 ms in the next one. On a busy machine it does nothing, and the report replays the run as usual.

import { type RunUpdate, tailRun } from '../../host/runFolder/tailRun.ts';
import { asShortWork } from '../../host/system/shortWork.ts';
import { watchSpareCpu } from '../../host/system/spareCpu.ts';
import { attempt } from '../../model/attempt.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { TraceBuilder } from '../../replay/traceBuilder.ts';
import { LiveSegments } from '../../viewmodel/live/liveSegments.ts';

/** Fewer are replayed in a moment. */
const minRecords = 20_000;
const intervalMs = 250;
const shareOfSpareCpu = 0.5;
/** Samples and signals wait meanwhile. */
const maxTurnMs = 10;
/** The report is a small part of a longer run, which should not keep the memory. */
const maxRunMs = 60_000;
/** Several times what the replay needs. */
const minFreeBytes = 1e9;
/** The files of each stay open. */
const maxThreads = 100;

interface Replayed {
  readonly builder: TraceBuilder;
  readonly segments: LiveSegments;
}

export class EarlyReplay {
  readonly #folder: string;
  readonly #maxRecords: number;
  readonly #takeSpareMs: () => number;
  readonly #timer: NodeJS.Timeout;
  readonly #startMs = performance.now();
  readonly #threads = new Set<string>();
  #stopTail: (() => void) | undefined;
  #turn: NodeJS.Immediate | undefined;
  #replayed: Replayed | undefined;
  #queue: { readonly segment: string; readonly frame: Frame }[] = [];
  #readRecords = 0;
  /** Negative after a frame that took longer. */
  #allowedMs = 0;

  /** It gives up at more than `maxRecords`. */
  constructor(folder: string, maxRecords: number, takeSpareMs: () => number = watchSpareCpu()) {
    this.#folder = folder;
    this.#maxRecords = maxRecords;
    this.#takeSpareMs = takeSpareMs;
    this.#timer = setInterval(() => this.#startInterval(), intervalMs).unref();
  }

  get records(): number {
    return this.#replayed?.segments.replays.reduce((sum, { records }) => sum + records, 0) ?? 0;
  }

  /** To be called when the program has ended. It closes the files, so that they can be deleted. */
  stop(): void {
    clearInterval(this.#timer);
    this.#stopTail?.();
    this.#queue = [];
  }

  /** Adds the rest from the packed trace. Undefined if nothing was replayed, or if `run` does not start with those records. */
  finish(run: RecordedRun): Trace | undefined {
    const replayed = this.records > 0 ? this.#replayed : undefined;
    this.#giveUp();
    if (replayed === undefined || run.damage !== null || countRecords(run) > this.#maxRecords) return undefined;
    if (!replayed.segments.continueWith(run)) return undefined;
    replayed.segments.replay();
    return replayed.builder.snapshot('ended', run.manifest);
  }

  #giveUp(): void {
    this.stop();
    this.#replayed = undefined;
  }

  #startInterval(): void {
    const isLong = performance.now() - this.#startMs > maxRunMs;
    if (isLong || process.availableMemory() < minFreeBytes) return this.#giveUp();
    this.#allowedMs = Math.min(0, this.#allowedMs) + this.#takeSpareMs() * shareOfSpareCpu;
    if (this.#allowedMs <= 0) return;
    this.#stopTail ??= tailRun(this.#folder, (update) => this.#take(update), intervalMs);
    this.#requestTurn();
  }

  #take(update: RunUpdate): void {
    if (update.kind === 'damaged') return this.#giveUp();
    if (update.kind === 'manifest' && this.#replayed === undefined) {
      const builder = new TraceBuilder(update.manifest);
      builder.reserve(this.#maxRecords);
      this.#replayed = { builder, segments: new LiveSegments(builder) };
    }
    if (update.kind !== 'frames') return;
    this.#threads.add(update.segment);
    for (const frame of update.frames) {
      this.#readRecords += frame.records;
      this.#queue.push({ segment: update.segment, frame });
    }
    if (this.#readRecords > this.#maxRecords || this.#threads.size > maxThreads) return this.#giveUp();
    this.#requestTurn();
  }

  #requestTurn(): void {
    clearImmediate(this.#turn);
    this.#turn = setImmediate(() => this.#takeTurn());
  }

  /** An error must not end the launcher. The report meets it again, and says so. */
  #takeTurn(): void {
    if (this.#readRecords < minRecords) return;
    if (this.#queue.length === 0 || this.#allowedMs <= 0) return;
    const spentMs = attempt(() => asShortWork(() => this.#replayFor(Math.min(maxTurnMs, this.#allowedMs))));
    if (spentMs === undefined) return this.#giveUp();
    this.#allowedMs -= spentMs;
    this.#requestTurn();
  }

  /** Returns the time that it has taken. */
  #replayFor(ms: number): number {
    const { segments } = this.#replayed!;
    const startMs = performance.now();
    do {
      const { segment, frame } = this.#queue.shift()!;
      segments.push(segment, [frame]);
      segments.replay();
    } while (this.#queue.length > 0 && performance.now() - startMs < ms);
    return performance.now() - startMs;
  }
}
