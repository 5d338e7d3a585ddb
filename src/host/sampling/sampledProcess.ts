// Samples one process of the run: the CPU usage of its threads and its memory.

import { readdirSync } from 'node:fs';
import { valueOrNull } from '../valueOrNull.ts';
import { ProcFile } from './procFile.ts';
import { SampledThread } from './sampledThread.ts';
import type { SeriesLog } from './seriesLog.ts';
import { toRecordedShare } from './timeShares.ts';

/** Further threads are not sampled, because each one needs a file descriptor and a read per sample. */
const maxThreads = 256;
/** Memory is read only in every fourth sample: it changes slowly, and Linux computes it slowly. */
const memoryInterval = 4;

interface ProcessSeries {
  readonly running: number;
  readonly runnable: number;
  readonly memory: number;
}

export class SampledProcess {
  /** Ids of threads that are not sampled, because access was denied or there are too many. */
  readonly refused: Set<number> = new Set();
  readonly #pid: number;
  readonly #folder: string;
  readonly #log: SeriesLog;
  readonly #status: ProcFile;
  readonly #threads = new Map<number, SampledThread>();
  /** Series ids of the process; null before the first sample. */
  #series: ProcessSeries | null = null;
  #passes = 0;

  /**
   * @param proc - `/proc`
   * @throws the Node.js system error if the process has ended or access is denied
   */
  constructor(proc: string, pid: number, log: SeriesLog) {
    this.#pid = pid;
    this.#folder = `${proc}/${pid}`;
    this.#log = log;
    this.#status = new ProcFile(`${this.#folder}/status`);
    this.#findThreads();
  }

  /** At the last sample. */
  get isStopped(): boolean {
    return this.#threads.get(this.#pid)?.isStopped === true;
  }

  /** Records that the process was idle since the last sample. Only valid if {@link isUnchanged} has said so. */
  sampleIdle(): void {
    for (const thread of this.#threads.values()) thread.sampleIdle();
    if (this.#series === null) return;
    this.#log.set(this.#series.running, 0);
    this.#log.set(this.#series.runnable, 0);
  }

  /** Whether all threads were idle in the last sample, and still are. Much cheaper than a sample. */
  isUnchanged(): boolean {
    return this.refused.size === 0 && [...this.#threads.values()].every((thread) => thread.isUnchanged());
  }

  /** Samples the time since the last sample. @returns false if the process has ended, and closes it */
  sample(passedNs: number): boolean {
    let running = 0;
    let runnable = 0;
    for (const [id, thread] of this.#threads) {
      const parts = thread.sample(passedNs);
      if (parts === null) {
        thread.close();
        this.#threads.delete(id);
        continue;
      }
      running += parts.running;
      runnable += parts.runnable;
    }
    for (const { times } of this.#findThreads()) {
      running += times.runNs / passedNs;
      runnable += times.waitNs / passedNs;
    }
    // A zombie keeps its first thread until its parent reads its exit status. In a container, an orphan can stay one.
    if (this.#threads.size === 0 || (this.#threads.size === 1 && /^State:\s+Z/m.test(this.#status.read() ?? ''))) {
      this.close();
      return false;
    }
    this.#series ??= this.#define();
    this.#log.set(this.#series.running, toRecordedShare(running));
    this.#log.set(this.#series.runnable, toRecordedShare(runnable));
    if (this.#passes++ % memoryInterval === 0) this.#sampleMemory(this.#series.memory);
    return true;
  }

  #define(): ProcessSeries {
    const define = (kind: 'running' | 'runnable' | 'memory'): number => this.#log.define(kind, this.#pid, 0, '');
    return { running: define('running'), runnable: define('runnable'), memory: define('memory') };
  }

  /** Opens the threads that have started since the last sample. */
  #findThreads(): readonly SampledThread[] {
    const newThreads: SampledThread[] = [];
    for (const id of this.#threadIds()) {
      if (this.#threads.has(id) || this.refused.has(id)) continue;
      const thread = this.#open(id);
      if (thread === null) continue;
      this.#threads.set(id, thread);
      newThreads.push(thread);
    }
    return newThreads;
  }

  #threadIds(): readonly number[] {
    return valueOrNull(() => readdirSync(`${this.#folder}/task`).map(Number)) ?? [];
  }

  #open(id: number): SampledThread | null {
    try {
      if (this.#threads.size < maxThreads) return SampledThread.open(`${this.#folder}/task/${id}`, this.#pid, this.#log);
    } catch {
      // Access was denied.
    }
    this.refused.add(id);
    return null;
  }

  #sampleMemory(series: number): void {
    const resident = /^VmRSS:\s+(\d+) kB/m.exec(this.#status.read() ?? '');
    if (resident !== null) this.#log.set(series, Number(resident[1]) * 1024);
  }

  close(): void {
    for (const thread of this.#threads.values()) thread.close();
    this.#threads.clear();
    this.#status.close();
    for (const id of Object.values(this.#series ?? {})) this.#log.end(id);
  }
}
