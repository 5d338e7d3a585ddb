// The counters of each lane as stacked layers, with the scale of the row.

import { traceHas } from '../../analysis/coverage.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import { runOfLane } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type CounterKind, counterKinds } from '../../model/vocabulary.ts';
import { formatBytes, formatCount, formatDuration, formatPercent } from '../../text/format.ts';
import { fixed } from '../../text/numberFormat.ts';
import { t, translateCount } from '../../text/translate.ts';
import { StepPyramid } from './stepPyramid.ts';
import { sumSteps } from './sumSteps.ts';

/** `part`: a fraction of one thread's time. `processors`: a number of CPUs. */
export type CounterUnit = 'part' | 'cpus' | 'bytes' | 'time' | 'requests';

export interface CounterLayer {
  readonly kind: CounterKind;
  readonly steps: StepPyramid;
}

export interface CounterTrack {
  /** From bottom to top; each layer is drawn on top of the previous ones. */
  readonly layers: readonly CounterLayer[];
  readonly unit: CounterUnit;
  /** The value at the upper edge of the row. */
  readonly top: number;
  /** Text next to the row's label. */
  readonly facts: string;
  /** Whether values may be missing, because they come from callbacks, which level `watch` does not record. */
  readonly isPartial: boolean;
  /** The times without values between the first and the last one, in order. */
  readonly holes: readonly TimeRange[];
}

/** Whether a time range lies in one of the track's holes. O(log holes). */
export function isInHole({ holes }: CounterTrack, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  return holes[countBefore(holes.length, (at) => holes[at].fromNs <= fromNs) - 1]?.toNs >= toNs;
}

export class CounterTracks {
  readonly #trace: Pick<Trace, 'counters' | 'lanes' | 'header' | 'threads'>;
  /** Series indexes by lane. */
  readonly #series = new Map<number, number[]>();
  readonly #tracks = new Map<number, CounterTrack>();

  /** O(series). */
  constructor(trace: Pick<Trace, 'counters' | 'lanes' | 'header' | 'threads'>) {
    this.#trace = trace;
    const { lanes } = trace;
    for (const [index, { lane, kind }] of trace.counters.series.entries()) {
      this.#addSeries(lane, index);
      // The lane of a machine has the sum of the CPU use of its processes.
      const owner = lanes[lanes[lane].parent];
      if (owner?.kind === 'process' && unitOf(counterKinds[kind], false) === 'cpus') this.#addSeries(owner.parent, index);
    }
  }

  #addSeries(lane: LaneIndex, series: number): void {
    if (!this.#series.has(lane)) this.#series.set(lane, []);
    this.#series.get(lane)!.push(series);
  }

  has(lane: LaneIndex): boolean {
    return this.#series.has(lane);
  }

  /** Returns the lane's counters; undefined if it has none. Builds them on the first call: O(samples of the lane). */
  of(lane: LaneIndex): CounterTrack | undefined {
    const known = this.#tracks.get(lane);
    if (known !== undefined) return known;
    const series = this.#series.get(lane);
    if (series === undefined) return undefined;
    const track = this.#build(lane, series);
    this.#tracks.set(lane, track);
    return track;
  }

  #build(lane: LaneIndex, series: readonly number[]): CounterTrack {
    const { counters, lanes } = this.#trace;
    const parts = series.map((index): CounterLayer => {
      const { kind, firstSample, endSample, endNs } = counters.series[index];
      const fromNs = Float64Array.from({ length: endSample - firstSample }, (_, at) => counters.fromNs.at(firstSample + at));
      return { kind: counterKinds[kind], steps: new StepPyramid(fromNs, counters.value.subarray(firstSample, endSample), endNs) };
    });
    const byKind = Map.groupBy(parts, ({ kind }) => kind);
    const layers = Array.from(byKind, ([kind, ofKind]) => ({ kind, steps: sumSteps(ofKind.map(({ steps }) => steps)) }));
    const above = lanes[lanes[lane].parent]?.kind;
    const unit = unitOf(layers[0].kind, above === 'system');
    const isMachine = above === 'machine' && unit === 'cpus';
    const max = maxOf(layers);
    const isPartial = !traceHas(this.#trace, 'level full') && (unit === 'time' || unit === 'requests');
    const holes = isPartial ? holesBetween(byKind.get(layers[0].kind)!) : [];
    const top = isMachine ? runOfLane(this.#trace, lane).machine.cpus : topOf(unit, max);
    return { layers, unit, top, facts: factsOf(layers, unit, max, isPartial), isPartial, holes };
  }
}

function holesBetween(parts: readonly CounterLayer[]): readonly TimeRange[] {
  return parts.slice(1).map(({ steps }, at) => ({ fromNs: parts[at].steps.endNs, toNs: steps.startNs }));
}

function unitOf(kind: CounterKind, isThread: boolean): CounterUnit {
  switch (kind) {
    case 'memory':
    case 'heap':
      return 'bytes';
    case 'eventLoopDelay':
      return 'time';
    case 'poolBusy':
    case 'poolQueued':
      return 'requests';
    case 'eventLoop':
      return 'part';
    default:
      return isThread ? 'part' : 'cpus';
  }
}

/** The maximum of the stacked layers, measured at the start of every step. */
function maxOf(layers: readonly CounterLayer[]): number {
  let max = 0;
  for (const { steps } of layers) {
    for (const at of steps.fromNs) max = Math.max(max, stackedAt(layers, at));
  }
  return max;
}

function stackedAt(layers: readonly CounterLayer[], atNs: number): number {
  return layers.reduce((sum, { steps }) => sum + (atNs < steps.endNs ? (steps.value[steps.stepAt(atNs)] ?? 0) : 0), 0);
}

function topOf(unit: CounterUnit, max: number): number {
  if (unit === 'part') return 1;
  if (unit === 'cpus' || unit === 'requests') return Math.max(1, Math.ceil(max));
  return roundUp(max);
}

/** Rounds up to 1, 1.5, 2, 3, 5 or 7.5 times a power of ten, so that the scale is readable and at least two thirds of it are used. */
function roundUp(value: number): number {
  if (!(value > 0)) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 1.5, 2, 3, 5, 7.5].find((step) => step * power >= value) ?? 10);
}

/** Formats a counter value: `42%`, `1.84`, `87.3 MB`, `12.4 ms`. */
export function formatCounter(unit: CounterUnit, value: number): string {
  switch (unit) {
    case 'part':
      return formatPercent(value);
    case 'cpus':
      return Number.isInteger(value) ? formatCount(value) : fixed(value, 2);
    case 'bytes':
      return formatBytes(value);
    case 'time':
      return formatDuration(value);
    case 'requests':
      return Number.isInteger(value) ? formatCount(value) : fixed(value, 1);
  }
}

/** The mean for fractions of time; otherwise the maximum, for CPUs that of the lowest layer alone. */
function factsOf(layers: readonly CounterLayer[], unit: CounterUnit, max: number, isPartial: boolean): string {
  const { steps } = layers[0];
  const all = steps.range(steps.startNs, steps.endNs);
  if (all === null) return '';
  if (unit === 'part') return formatCounter(unit, all.mean);
  if (unit === 'cpus') return t('max {0} CPUs', formatCounter(unit, all.high));
  const value = unit === 'requests' ? translateCount(max, 'request', 'requests') : formatCounter(unit, max);
  return isPartial ? `≥ ${value}` : t('max {0}', value);
}
