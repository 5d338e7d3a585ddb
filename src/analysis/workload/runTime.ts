// Divides the time of a run into parts along its critical path, and chooses the part that explains the run.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { PagedColumn } from '../../model/columns/pagedColumn.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { nonzeroParts, type OffCpu, totalTime } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { offCpuParts, timeByState } from '../account/threadStates.ts';
import { launchersOf } from '../launchers.ts';
import { searchCriticalPath } from '../path/criticalPath.ts';
import { endsArbitrarily } from '../path/endsArbitrarily.ts';
import { minPartOfRun } from '../path/mayExplainRun.ts';
import type { PathStep } from '../path/pathSteps.ts';
import { partWithMostGain } from '../path/predictions.ts';
import { StepList } from '../path/stepList.ts';
import type { Pausable } from '../pausable.ts';
import { type LabeledTime, labelTime } from './labelTime.ts';
import { isStartup, type PartLabel } from './partLabels.ts';
import { type TimePart, TimeParts } from './timeParts.ts';

/** A step of the critical path, or a part of one, with its label. */
export interface LabeledStep extends LabeledTime {
  readonly step: PathStep;
  /** Undefined if the thread was on a CPU all the time, and for a wait, in which the thread may do anything. */
  readonly offCpu: OffCpu | undefined;
}

/** A live trace searches its path again and again. */
const maxLiveBlocks = 10_000;
const stepsBetweenPauses = 10_000;
/** Every short run is mostly startup, so a shorter part of the startup is no news. */
const minNotableStartupNs = 1e9;
/** A run that has worked for less of its time is explained by its startup. */
const minWorkShare = 0.15;

/** A critical path with labels, in order of time. It is stored as columns, because it can have almost a million steps. */
export class RunTime implements Iterable<LabeledStep> {
  readonly path: StepList;
  readonly #trace: Trace;
  readonly #labels: PartLabel[] = [];
  /** The position of its step in {@link path}. */
  readonly #position = new PagedColumn(Int32Array);
  readonly #fromNs = new PagedColumn(Float64Array);
  readonly #toNs = new PagedColumn(Float64Array);
  /** Only the rows that have any. */
  readonly #offCpu = new Map<number, OffCpu>();
  #parts: readonly TimePart[] | undefined;

  constructor(trace: Trace, path: StepList = new StepList(trace)) {
    this.#trace = trace;
    this.path = path;
  }

  /** Labels the next step of the path. */
  label(position: number): void {
    const step = this.path.stepAt(position);
    for (const { label, fromNs, toNs } of labelTime(this.#trace, step)) {
      const offCpu = step.what === 'waited' ? {} : offCpuParts(timeByState(this.#trace, step.thread, fromNs, toNs));
      if (offCpu.cpuWaitNs || offCpu.blockedNs || offCpu.offCpuNs) this.#offCpu.set(this.#labels.length, offCpu);
      this.#labels.push(label);
      this.#position.push(position);
      this.#fromNs.push(fromNs);
      this.#toNs.push(toNs);
    }
  }

  /** The parts of the whole path, the largest first. They add up to its steps. */
  get parts(): readonly TimePart[] {
    this.#parts ??= this.partsIn({ fromNs: Number.NEGATIVE_INFINITY, toNs: Number.POSITIVE_INFINITY });
    return this.#parts;
  }

  /** The largest first. `counts`: selects steps. O(steps in the range). */
  partsIn(range: TimeRange, counts?: (step: PathStep) => boolean): readonly TimePart[] {
    const parts = new TimeParts(this.#trace);
    const first = countBefore(this.#labels.length, (row) => this.#toNs.at(row) <= range.fromNs);
    for (let row = first; row < this.#labels.length && this.#fromNs.at(row) < range.toNs; row++) {
      const { label, step, offCpu, ...whole } = this.#stepAt(row);
      if (counts?.(step) === false) continue;
      const fromNs = Math.max(whole.fromNs, range.fromNs);
      const toNs = Math.min(whole.toNs, range.toNs);
      const share = (toNs - fromNs) / (whole.toNs - whole.fromNs);
      parts.add(label, { thread: step.thread, row: step.row, fromNs, toNs }, toNs - fromNs, offCpu && scaled(offCpu, share));
    }
    return parts.list();
  }

  *[Symbol.iterator](): Generator<LabeledStep> {
    for (let row = 0; row < this.#labels.length; row++) yield this.#stepAt(row);
  }

  #stepAt(row: number): LabeledStep {
    const step = this.path.stepAt(this.#position.at(row));
    return { label: this.#labels[row], step, offCpu: this.#offCpu.get(row), fromNs: this.#fromNs.at(row), toNs: this.#toNs.at(row) };
  }
}

function scaled({ cpuWaitNs = 0, blockedNs = 0, offCpuNs = 0 }: OffCpu, share: number): OffCpu {
  return nonzeroParts(cpuWaitNs * share, blockedNs * share, offCpuNs * share);
}

/** It is empty if the critical path says nothing, as for a server. */
export function* timeOfRun(trace: Trace): Pausable<RunTime> {
  if (endsArbitrarily(trace)) return new RunTime(trace);
  const isLive = trace.header.ended === null && trace.header.excerpt === null;
  const time = new RunTime(trace, yield* searchCriticalPath(trace, { kind: 'run' }, isLive ? maxLiveBlocks : undefined));
  for (let position = 0; position < time.path.length; position++) {
    time.label(position);
    if ((position + 1) % stepsBetweenPauses === 0) yield;
  }
  return time;
}

/** The part that every report names first. Undefined if no part has taken enough of `durationNs` to explain it. */
export function mainPartOf(trace: Trace, parts: readonly TimePart[], durationNs: Nanoseconds): TimePart | undefined {
  const isOrdinaryStartup = (part: TimePart): boolean =>
    isLaunching(trace, part) || (isStartup(part) && (part.kind === 'start' || part.ns - (part.cpuWaitNs ?? 0) < minNotableStartupNs));
  const workNs = durationNs - totalTime(parts.filter(isOrdinaryStartup));
  const largest = parts.find((part) => !isOrdinaryStartup(part));
  if (largest === undefined || workNs < durationNs * minWorkShare) return undefined;
  return partWithMostGain(
    trace,
    parts.filter((part) => !isOrdinaryStartup(part) && part.ns >= durationNs * minPartOfRun),
  );
}

/** Whether a part is the work of a launcher such as npm, which the user can't change. */
export function isLaunching(trace: Trace, part: TimePart): boolean {
  return !part.hasManyThreads && launchersOf(trace).has(part.longest.thread);
}
