// Samples counters inside the traced thread: event loop utilization, heap size and, outside Linux, CPU and memory of the process.

import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { counterScale } from '../../../model/trace/counters.ts';
import { type CounterKind, codeOf, counterKinds } from '../../../model/vocabulary.ts';
import type { Recorder } from '../../recording/recorder.ts';

// Captured at startup, because the program may replace them.
const utilization: () => { readonly idle: number; readonly active: number } = performance.eventLoopUtilization.bind(performance);
const cpuUsage: typeof process.cpuUsage = process.cpuUsage.bind(process);
const residentMemory: () => number = process.memoryUsage.rss.bind(process.memoryUsage);

/** Minimum interval between two samples, which keeps their cost negligible. */
const minIntervalNs = 100e6;

type Series = readonly [kind: CounterKind, value: (passedNs: number) => number];

/**
 * Reads only statistics that Node.js keeps anyway, without timers, handles or observers that the program could see. Samples are
 * taken shortly after the program has run, so that they never wake an idle thread.
 */
export class LoopCounters {
  readonly #recorder: Recorder;
  readonly #series: readonly Series[];
  #lastNs: number;
  #idleMs = 0;
  #activeMs = 0;
  #cpuMicros = 0;

  constructor(recorder: Recorder, platform: NodeJS.Platform) {
    this.#recorder = recorder;
    this.#lastNs = recorder.clock.time;
    // The first sample must not include the time before the tracer was attached.
    this.#eventLoopUtilization();
    this.#series = [
      ['eventLoop', () => this.#eventLoopUtilization()],
      ['heap', () => getHeapStatistics().used_heap_size],
      ...(platform === 'linux' || !isMainThread ? [] : this.#processSeries()),
    ];
    for (const [kind] of this.#series) recorder.begin().series(this.#lastNs, codeOf(counterKinds, kind), 0, 0, '');
  }

  /** CPU and memory of the process. Not used on Linux, where the launcher samples them more often, from outside. */
  #processSeries(): readonly Series[] {
    const { user, system } = cpuUsage();
    this.#cpuMicros = user + system;
    return [
      ['running', (passedNs) => this.#cpuUtilization(passedNs)],
      ['memory', residentMemory],
    ];
  }

  /** Samples each counter, unless the last samples are too recent. */
  sample(): void {
    const { clock } = this.#recorder;
    clock.keepingReading(() => this.#sampleAt(clock.read()));
  }

  /** As {@link sample}, if the clock has just been read. The next record may use the same reading. */
  sampleAtLastReading(): void {
    this.#sampleAt(this.#recorder.clock.time);
  }

  #sampleAt(nowNs: number): void {
    const passedNs = nowNs - this.#lastNs;
    if (passedNs < minIntervalNs) return;
    this.#lastNs = nowNs;
    // No `for…of`, because the program may have replaced the array iterator.
    for (let index = 0; index < this.#series.length; index++) {
      const value = this.#series[index]![1](passedNs);
      this.#recorder.begin().sample(nowNs, index + 1, value);
    }
  }

  #eventLoopUtilization(): number {
    const { idle, active } = utilization();
    const busy = active - this.#activeMs;
    const total = busy + idle - this.#idleMs;
    this.#activeMs = active;
    this.#idleMs = idle;
    return total > 0 ? busy / total / counterScale.part : 0;
  }

  #cpuUtilization(passedNs: number): number {
    const { user, system } = cpuUsage();
    const used = user + system - this.#cpuMicros;
    this.#cpuMicros = user + system;
    return (used * 1000) / passedNs / counterScale.part;
  }
}

/**
 * Finds the size of the heap at which V8 aborts the process.
 * Of the main thread. V8's own figure includes the young generation, which can be several times as large as a limit that was set.
 */
export function readHeapLimitBytes(): number {
  const limit = getHeapStatistics().heap_size_limit;
  const options = `${process.env.NODE_OPTIONS ?? ''} ${process.execArgv.join(' ')}`;
  const mebibytes = /.*--max[-_]old[-_]space[-_]size[= ](\d+)/s.exec(options)?.[1];
  return Math.min(limit, Number(mebibytes) * 2 ** 20 || limit);
}
