// Samples the CPU usage of one OS thread.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { valueOrNull } from '../valueOrNull.ts';
import { ProcFile } from './procFile.ts';
import type { SeriesLog } from './seriesLog.ts';
import { estimateShares, type TimeShares, toRecordedShare } from './timeShares.ts';

interface ThreadTimes {
  readonly runNs: number;
  readonly waitNs: number;
}

export class SampledThread {
  readonly #thread: OsThread;
  readonly #pid: number;
  readonly #log: SeriesLog;
  #last: ThreadTimes;
  #balanceNs: number | null = null;
  #wasActive = true;
  /** As `ps` shows it. A thread runs when it changes its state, so this is read again only after it was active. */
  #state = '';
  /** Series ids; null before the first sample. Created late, so that the thread has had time to set its name. */
  #series: { readonly running: number; readonly runnable: number } | null = null;

  private constructor(thread: OsThread, pid: number, log: SeriesLog, times: ThreadTimes) {
    this.#thread = thread;
    this.#pid = pid;
    this.#log = log;
    this.#last = times;
  }

  /**
   * @param folder - `/proc/<pid>/task/<id>`
   * @returns null if the thread has already ended; @throws the Node.js system error if access is denied
   */
  static open(folder: string, pid: number, log: SeriesLog): SampledThread | null {
    try {
      const thread = new OsThread(folder);
      const times = thread.times();
      if (times !== null) return new SampledThread(thread, pid, log, times);
      thread.close();
      return null;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ESRCH') return null;
      throw error;
    }
  }

  /** Times since the thread started. */
  get times(): ThreadTimes {
    return this.#last;
  }

  get isStopped(): boolean {
    return this.#state === 'T';
  }

  /** Whether the thread was idle in the last sample, and still is. */
  isUnchanged(): boolean {
    const now = this.#wasActive ? null : this.#thread.times();
    return now?.runNs === this.#last.runNs && now.waitNs === this.#last.waitNs;
  }

  /** Like {@link sample}, for a time in which the thread is known to have been idle. */
  sampleIdle(): void {
    if (this.#series === null) return;
    this.#log.set(this.#series.running, 0);
    this.#log.set(this.#series.runnable, 0);
  }

  /** Samples the time since the last sample. Returns null if the thread has ended. */
  sample(passedNs: number): TimeShares | null {
    const now = this.#thread.times();
    if (now === null) return null;
    const ranNs = now.runNs - this.#last.runNs;
    const waitedNs = now.waitNs - this.#last.waitNs;
    const isActive = ranNs + waitedNs > 0;
    // Skips the check for threads that have been idle for a while, because it is expensive.
    if (isActive || this.#wasActive || this.isStopped) this.#state = this.#thread.state();
    const parts = estimateShares(ranNs, waitedNs, passedNs, this.#balanceNs, this.#state === 'R');
    this.#last = now;
    this.#balanceNs = parts.balanceNs;
    this.#wasActive = isActive || parts.balanceNs !== null;
    this.#series ??= this.#define();
    this.#log.set(this.#series.running, toRecordedShare(parts.running));
    this.#log.set(this.#series.runnable, toRecordedShare(parts.runnable));
    return parts;
  }

  #define(): { readonly running: number; readonly runnable: number } {
    const name = this.#thread.readName();
    const { id } = this.#thread;
    return { running: this.#log.define('running', this.#pid, id, name), runnable: this.#log.define('runnable', this.#pid, id, name) };
  }

  close(): void {
    this.#thread.close();
    if (this.#series === null) return;
    this.#log.end(this.#series.running);
    this.#log.end(this.#series.runnable);
  }
}

/** CPU times of one OS thread, read from `/proc`: time on a CPU and time spent waiting for one. */
class OsThread {
  readonly id: number;
  readonly #folder: string;
  readonly #schedstat: ProcFile;
  /** Opened on first use, because most threads are idle. */
  #stat: ProcFile | null = null;

  /**
   * @param folder - `/proc/<pid>/task/<id>`
   * @throws the Node.js system error if the thread has ended or access is denied
   */
  constructor(folder: string) {
    this.id = Number(basename(folder));
    this.#folder = folder;
    this.#schedstat = new ProcFile(`${folder}/schedstat`);
  }

  /** Times since the thread started; null if it has ended. */
  times(): ThreadTimes | null {
    const text = this.#schedstat.read();
    return text === null ? null : parseSchedstat(text);
  }

  /** `R` if the thread is on a CPU or waits for one at this moment, and `T` if it is stopped. Empty if unknown. */
  state(): string {
    try {
      this.#stat ??= new ProcFile(`${this.#folder}/stat`);
    } catch {
      return '';
    }
    const stat = this.#stat.read() ?? '';
    // The state follows the name, which is in parentheses and may contain any character.
    return stat.charAt(stat.lastIndexOf(')') + 2);
  }

  /** Until the thread has set its own name, this is the name of its process or creator. */
  readName(): string {
    return valueOrNull(() => readFileSync(`${this.#folder}/comm`, 'utf8').trim()) ?? '';
  }

  close(): void {
    this.#schedstat.close();
    this.#stat?.close();
  }
}

/** Parses `<ns on a CPU> <ns waiting for a CPU> <time slices>`. Returns null for other text. */
export function parseSchedstat(text: string): ThreadTimes | null {
  const parts = /^(\d+) (\d+) \d+/.exec(text);
  return parts === null ? null : { runNs: Number(parts[1]), waitNs: Number(parts[2]) };
}
