// Sums up times by their labels. A part is all the time that one line of code has spent in one way.

import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type OffCpu, sumOfTimes, type Timed } from '../../model/trace/offCpu.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { offCpuParts, timeByState } from '../account/threadStates.ts';
import { threadOfSlice } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { namingTaskOf, namingTasksOf } from '../path/busyCode.ts';
import { blockingCallsOf } from '../stalls/blockingCalls.ts';
import { threadName } from '../threadNames.ts';
import { countPackages, mainPackagesOf, type PackageCounts } from '../time/sampledPackages.ts';
import { labelTime, minDetailedNs } from './labelTime.ts';
import { isUnknownCode, type PartLabel, partLabel } from './partLabels.ts';

/** Where a time is on the timeline. */
export interface Occurrence extends TimeRange {
  readonly thread: ThreadIndex;
  /** Null if the trace has no row for this time. */
  readonly row: { readonly kind: 'slice' | 'wait' | 'event' | 'span'; readonly index: number } | null;
}

/** It has the fields of the label with the most time. */
export interface TimePart extends PartLabel, Timed {
  readonly longest: Occurrence;
  /** Set if a notable share of the time has another `detail`, such as another command at the same line. */
  readonly hasOtherDetails?: true;
  /** Set if the time is that of several threads. */
  readonly hasManyThreads?: true;
  /** For code without a name or a line: see {@link mainPackagesOf}. */
  readonly packages?: readonly string[];
}

export interface Sum {
  readonly label: PartLabel;
  ns: Nanoseconds;
  offCpu: OffCpu;
  longest: Occurrence;
  hasManyThreads: boolean;
  /** Only for code without a name or a line. */
  readonly samples: PackageCounts | undefined;
}

const minOtherShare = 0.1;

/** By slice: the source of the task after which its code is named. */
const namingSourcesOf = oncePerTrace((trace) => {
  const { slices, tasks } = trace;
  const namingTasks = namingTasksOf(trace);
  const sources = new Uint32Array(slices.count);
  for (let slice = 0; slice < slices.count; slice++) sources[slice] = tasks.source[namingTasks[slices.task[slice]]];
  return sources;
});

export class TimeParts {
  readonly #trace: Trace;
  readonly #sums = new Map<PartLabel, Sum>();
  /** The sums of short stretches, by the source of their task. The key is negative for `blocked`. */
  readonly #sumsBySource = new Map<number, Sum>();
  #namingSources: Uint32Array | undefined;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  /** `ns`: how much the occurrence counts. `offCpu`: its part of `ns` that was not on a CPU. */
  add(label: PartLabel, occurrence: Occurrence, ns: Nanoseconds = lengthOf(occurrence), offCpu?: OffCpu): Sum {
    const sum = this.#addTime(label, occurrence, ns, offCpu);
    if (sum.samples !== undefined) countPackages(this.#trace, occurrence, sum.samples);
    return sum;
  }

  #addTime(label: PartLabel, occurrence: Occurrence, ns: Nanoseconds, offCpu?: OffCpu): Sum {
    const sum = entryOf(this.#sums, label, () => emptySum(this.#trace, label, occurrence));
    sum.ns += ns;
    sum.hasManyThreads ||= occurrence.thread !== sum.longest.thread;
    if (lengthOf(occurrence) > lengthOf(sum.longest)) sum.longest = occurrence;
    if (offCpu !== undefined)
      sum.offCpu = sumOfTimes([
        { ...sum.offCpu, ns: 0 },
        { ...offCpu, ns: 0 },
      ]);
    return sum;
  }

  /** Adds a time in which a slice was on top of its stack. `times`: how many activities it counts for. */
  addCode(what: 'ran' | 'blocked', slice: SliceIndex, fromNs: Nanoseconds, toNs: Nanoseconds, times = 1): void {
    const ns = toNs - fromNs;
    if (!(ns > 0)) return;
    const trace = this.#trace;
    this.#namingSources ??= namingSourcesOf(trace);
    const source = this.#namingSources[slice];
    const thread = threadOfSlice(trace, slice);
    const key = what === 'ran' ? source : -1 - source;
    const isPlain = ns < minDetailedNs && blockingCallsOf(trace)[thread].length === 0;
    const known = isPlain ? this.#sumsBySource.get(key) : undefined;
    // Most stretches are short, and need no object.
    if (known?.longest.thread === thread && ns <= lengthOf(known.longest)) {
      known.ns += ns * times;
      if (known.samples !== undefined) countPackages(trace, { thread, fromNs, toNs }, known.samples);
      return;
    }

    const name = source === 0 ? '' : trace.strings[trace.tasks.name[namingTaskOf(trace, trace.slices.task[slice])]];
    const row = { kind: 'slice', index: slice } as const;
    const step = { what, name, location: sourceLocation(trace, source), thread, startNs: fromNs, endNs: toNs, row, chain: null };
    for (const { label, ...range } of labelTime(trace, step)) {
      const isMeasured = what === 'ran' && lengthOf(range) >= minDetailedNs;
      const offCpu = isMeasured ? offCpuParts(timeByState(trace, thread, range.fromNs, range.toNs)) : undefined;
      const sum = this.add(label, { thread, row, ...range }, lengthOf(range) * times, offCpu);
      if (isPlain) this.#sumsBySource.set(key, sum);
    }
  }

  /** Adds all times of other sums. */
  addAll(other: TimeParts): void {
    for (const { label, longest, ns, offCpu, hasManyThreads, samples = [] } of other.#sums.values()) {
      const sum = this.#addTime(label, longest, ns, offCpu);
      sum.hasManyThreads ||= hasManyThreads;
      for (const [name, count] of samples) sum.samples?.set(name, (sum.samples.get(name) ?? 0) + count);
    }
  }

  /** The largest first. */
  list(): TimePart[] {
    const counted = [...this.#sums.values()].filter(({ ns }) => ns > 0);
    const byId = Map.groupBy(
      counted.map((sum) => withPackageLabel(this.#trace, sum)),
      ({ label }) => label.id,
    );
    return Array.from(byId.values(), joinSums).sort((a, b) => b.ns - a.ns);
  }
}

function emptySum(trace: Trace, label: PartLabel, longest: Occurrence): Sum {
  // The critical path names such code after its thread.
  const isOfThread = label.kind === 'run' && label.location === null && label.name === threadName(trace, longest.thread);
  const samples = isUnknownCode(label) || isOfThread ? new Map<string, number>() : undefined;
  return { label, ns: 0, offCpu: {}, longest, hasManyThreads: false, samples };
}

/** The short times of a package are one part with its long ones, which have their own labels. */
function withPackageLabel(trace: Trace, sum: Sum): Sum {
  const packages = sum.label.kind === 'run' ? mainPackagesOf(sum.samples ?? new Map()) : [];
  if (packages.length !== 1) return sum;
  return { ...sum, label: partLabel(trace, { kind: 'package', name: sum.label.name, location: null, detail: packages[0] }) };
}

function joinSums(sums: readonly Sum[]): TimePart {
  const main = sums.reduce((most, sum) => (sum.ns > most.ns ? sum : most));
  const time = sumOfTimes(sums.map(({ ns, offCpu }) => ({ ...offCpu, ns })));
  const otherNs = sums.reduce((total, { label, ns }) => total + (label.detail === main.label.detail ? 0 : ns), 0);
  const hasManyThreads = sums.some((sum) => sum.hasManyThreads || sum.longest.thread !== main.longest.thread);
  const packages = mainPackagesOf(main.samples ?? new Map());
  return {
    ...main.label,
    ...time,
    longest: main.longest,
    ...(otherNs >= time.ns * minOtherShare && { hasOtherDetails: true }),
    ...(hasManyThreads && { hasManyThreads }),
    ...(packages.length > 0 && { packages }),
  };
}

function lengthOf({ fromNs, toNs }: TimeRange): Nanoseconds {
  return toNs - fromNs;
}
