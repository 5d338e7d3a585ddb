// Samples how many CPUs of the machine are in use, by any process, and how many the host of a virtual machine keeps waiting.

import { ProcFile } from './procFile.ts';
import type { SeriesLog } from './seriesLog.ts';
import { toRecordedShare } from './timeShares.ts';

interface ProcessorTimes {
  readonly busy: number;
  readonly stolen: number;
  readonly all: number;
}

export class SampledMachine {
  readonly #stat: ProcFile;
  readonly #cpus: number;
  readonly #log: SeriesLog;
  #last: ProcessorTimes | null;
  #series = 0;
  /** It starts with the first steal time, which most machines never have. */
  #stealSeries = 0;

  /** @throws the Node.js system error if `/proc/stat` can't be read */
  constructor(proc: string, cpus: number, log: SeriesLog) {
    this.#stat = new ProcFile(`${proc}/stat`);
    this.#cpus = cpus;
    this.#log = log;
    this.#last = parseProcessorTimes(this.#stat.read() ?? '');
  }

  sample(): void {
    const now = parseProcessorTimes(this.#stat.read() ?? '');
    const last = this.#last;
    // Linux counts in units of 10 ms, so the times may not have changed since the last sample.
    if (now === null || last === null || now.all <= last.all) return;
    this.#last = now;
    if (this.#series === 0) this.#series = this.#log.define('running', 0, 0, '');
    const cpusOf = (ticks: number): number => toRecordedShare((ticks / (now.all - last.all)) * this.#cpus);
    this.#log.set(this.#series, cpusOf(now.busy - last.busy));
    if (now.stolen > last.stolen) this.#stealSeries ||= this.#log.define('runnable', 0, 0, '');
    if (this.#stealSeries !== 0) this.#log.set(this.#stealSeries, cpusOf(now.stolen - last.stolen));
  }

  close(): void {
    this.#stat.close();
    if (this.#series !== 0) this.#log.end(this.#series);
    if (this.#stealSeries !== 0) this.#log.end(this.#stealSeries);
  }
}

/** Parses `cpu user nice system idle iowait irq softirq steal …`, in ticks since the machine started. Returns null for other text. */
export function parseProcessorTimes(text: string): ProcessorTimes | null {
  const fields = /^cpu +((?:\d+ ?)+)/.exec(text)?.[1]?.trim().split(' ').map(Number);
  if (fields === undefined || fields.length < 4) return null;
  // The fields after the eighth are guest time, which user time already includes.
  const all = fields.slice(0, 8).reduce((sum, ticks) => sum + ticks, 0);
  const stolen = fields[7] ?? 0;
  return { busy: all - fields[3]! - (fields[4] ?? 0) - stolen, stolen, all };
}
