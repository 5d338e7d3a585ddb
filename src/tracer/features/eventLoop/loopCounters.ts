// Samples counters inside the traced thread: event loop utilization, heap size, CPU time and, outside Linux, CPU and memory of the process.

import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { counterScale, ownOsThread } from '../../../model/trace/counters.ts';
import { type CounterKind, codeOf, counterKinds } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';

// Captured at startup, because the program may replace them.
const elapsedMs: () => number = performance.now.bind(performance);
const { nodeTiming } = performance;
const cpuUsage: typeof process.cpuUsage = process.cpuUsage.bind(process);
/** Node.js has it from version 22.19 on. */
const threadCpuUsage: typeof process.threadCpuUsage | undefined = process.threadCpuUsage?.bind(process);
const residentMemory: () => number = process.memoryUsage.rss.bind(process.memoryUsage);

/** Minimum interval between two samples, which keeps their cost negligible. */
const minIntervalNs = 100e6;
const minExternalChangeBytes = 8e6;

type Series = readonly [kind: CounterKind, value: (passedNs: number) => number, osThread?: number];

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
  #externalBytes = 0;

  constructor(recorder: Recorder, platform: NodeJS.Platform) {
    this.#recorder = recorder;
    this.#lastNs = recorder.clock.time;
    // The first sample must not include the time before the tracer was attached.
    this.#eventLoopUtilization();
    this.#series = [
      ['eventLoop', () => this.#eventLoopUtilization()],
      ['heap', () => this.#heapBytes()],
      ...(platform === 'linux' || !isMainThread ? [] : this.#processSeries()),
      // Readers prefer the samples of the launcher, which also tell why a thread was not on a CPU. A run may have none.
      ...(threadCpuUsage === undefined ? [] : [['running', utilizationOf(threadCpuUsage), ownOsThread] as const]),
    ];
    for (const [kind, , osThread = 0] of this.#series) recorder.begin().series(this.#lastNs, codeOf(counterKinds, kind), 0, osThread, '');
  }

  /** CPU and memory of the process. Not used on Linux, where the launcher samples them more often, from outside. */
  #processSeries(): readonly Series[] {
    return [
      ['running', utilizationOf(cpuUsage)],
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

  /** Also records the memory outside the heap. */
  #heapBytes(): number {
    const { used_heap_size: heapBytes, external_memory: bytes } = getHeapStatistics();
    if (Math.abs(bytes - this.#externalBytes) >= minExternalChangeBytes) {
      this.#externalBytes = bytes;
      this.#recorder.observe('externalMemory', 0, { bytes }, true);
    }
    return heapBytes;
  }

  #eventLoopUtilization(): number {
    // `performance.eventLoopUtilization` would call `process.hrtime`, which fake timers replace.
    const { loopStart, idleTime: idle } = nodeTiming;
    const active = loopStart > 0 ? elapsedMs() - loopStart - idle : 0;
    const busy = active - this.#activeMs;
    const total = busy + idle - this.#idleMs;
    this.#activeMs = active;
    this.#idleMs = idle;
    return total > 0 ? busy / total / counterScale.part : 0;
  }
}

/** The result returns the mean use of CPUs since its last call. */
function utilizationOf(readUsage: () => NodeJS.CpuUsage): (passedNs: number) => number {
  let last = readUsage();
  return (passedNs) => {
    const now = readUsage();
    const usedMicros = now.user + now.system - last.user - last.system;
    last = now;
    return (usedMicros * 1000) / passedNs / counterScale.part;
  };
}

export const loopCounters: Feature = {
  name: 'counters',
  level: 'watch',
  start({ recorder, isSimulated }) {
    if (isSimulated) return;
    const counters = new LoopCounters(recorder, process.platform);
    return {
      ready() {
        recorder.beforeBuffering = () => guarded('counters', () => counters.sampleAtLastReading());
      },
      afterActivity: () => counters.sample(),
      // Only this sample shows the CPU time of the last callbacks and, at level `watch`, their work.
      beforeEnd: () => counters.sample(),
    };
  },
};
