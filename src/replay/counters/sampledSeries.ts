// Replays the counter records of one segment.

import { TraceFormatError } from '../../model/errors.ts';
import { isRate } from '../../model/trace/counters.ts';
import { type CounterKind, counterKinds } from '../../model/vocabulary.ts';

export interface SampledSeries {
  readonly kind: CounterKind;
  /** 0 for the machine, and for a series that a thread recorded about itself. */
  readonly pid: number;
  /** 0 for a whole process. In a series that a thread has recorded itself, 0 or `ownOsThread`. */
  readonly osThread: number;
  readonly name: string;
  /** By value: the time from which it holds. */
  readonly fromNs: number[];
  /** The recorded integers; see `counterScale`. */
  readonly value: number[];
  /** Time of the last sample. */
  lastNs: number;
  /** Time at which the series ended; NaN if it has not ended. */
  endNs: number;
}

/** Ignores records with an unknown series id or counter kind. O(1) per record. */
export class SegmentCounters {
  readonly series: SampledSeries[] = [];
  /** The end of the last gap. A rate that is sampled after it says nothing about the time before. */
  resumedNs = 0;
  /** By series id; null if the kind is unknown. */
  readonly #byId: (SampledSeries | null)[] = [null];
  #defined = 0;
  /** The series of the sampler's previous file, by their definition. */
  #previous = new Map<string, SampledSeries>();

  /** At the start of a sampler's file: ids start again, and series with the same definition continue. */
  startFile(): void {
    this.#previous = new Map(
      this.#byId.flatMap((series) => (series !== null && Number.isNaN(series.endNs) ? [[keyOf(series), series]] : [])),
    );
    this.#byId.length = 1;
    this.#defined = 0;
  }

  define(time: number, kindCode: number, pid: number, osThread: number, name: string): void {
    if (++this.#defined < this.#byId.length) return;
    const kind = counterKinds[kindCode];
    const series = kind === undefined ? null : { kind, pid, osThread, name, fromNs: [], value: [], lastNs: time, endNs: Number.NaN };
    const continued = series === null ? undefined : this.#previous.get(keyOf(series));
    this.#byId.push(continued ?? series);
    if (series !== null && continued === undefined) this.series.push(series);
  }

  /**
   * After a checkpoint: the next definition is number `series + 1`, even if it is already known.
   * @throws TraceFormatError if definitions are missing
   */
  resumeFrom(series: number): void {
    if (series >= this.#byId.length)
      throw new TraceFormatError('TRACE_DAMAGED', `a checkpoint: expected at most ${this.#byId.length - 1} series, found ${series}`);
    this.#defined = series;
  }

  kindOf(id: number): CounterKind | undefined {
    return this.#byId[id]?.kind;
  }

  sample(time: number, id: number, value: number): void {
    const series = this.#byId[id];
    if (series == null || !Number.isNaN(series.endNs)) return;
    if (isRate(series.kind) && series.lastNs < this.resumedNs && this.resumedNs < time) this.sample(this.resumedNs, id, 0);
    const fromNs = isRate(series.kind) ? series.lastNs : time;
    series.lastNs = time;
    // A value that does not change needs no new step.
    if (series.value.at(-1) === value) return;
    if (isRate(series.kind) && fromNs === time) return;
    // If there are two values for the same time, keep the later one.
    if (series.fromNs.at(-1) !== fromNs) series.fromNs.push(fromNs);
    series.value[series.fromNs.length - 1] = value;
  }

  end(time: number, id: number): void {
    const series = this.#byId[id];
    if (series != null && Number.isNaN(series.endNs)) series.endNs = time;
  }
}

function keyOf({ kind, pid, osThread }: SampledSeries): string {
  return `${kind} ${pid} ${osThread}`;
}
