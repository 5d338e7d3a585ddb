// Sums up times by the function that ran or waited.

import { entryOf } from '../../model/entryOf.ts';
import type { TranslatableText } from '../../model/texts/translatableText.ts';
import type { SliceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type OffCpu, sumOfTimes, type Timed } from '../../model/trace/offCpu.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { offCpuParts, timeByState } from '../account/threadStates.ts';
import { threadOfSlice } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { codeOfSlice, namingTaskOf, namingTasksOf } from '../path/busyCode.ts';

/** `blocked`: the named code has kept a thread from other work. `unseen`: no record says what happened. */
export type PartKind =
  'run' | 'blocked' | 'timer' | 'io' | 'child' | 'sleep' | 'wait' | 'backOff' | 'command' | 'presumedCommand' | 'unseen';

export interface PartLabel {
  readonly kind: PartKind;
  /** Of the function or the command. Empty for Node.js and libraries. */
  readonly name: string;
  readonly location: SourceLocation | null;
  /** Of a back-off. */
  readonly reason?: TranslatableText;
}

/** Where a time is on the timeline. */
export interface Occurrence {
  readonly thread: ThreadIndex;
  readonly row: { readonly kind: 'slice' | 'wait' | 'span'; readonly index: number };
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

export interface TimePart extends PartLabel, Timed {
  readonly longest: Occurrence;
}

interface Sum {
  readonly label: PartLabel;
  ns: Nanoseconds;
  offCpu: OffCpu;
  longest: Occurrence;
}

/** Synchronous functions and the use of the CPU are only known for longer times. */
const minDetailedNs = 1e6;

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
  readonly #sums = new Map<string, Sum>();
  /** By the source of a task, negative for `blocked`. Most stretches need no other key. */
  readonly #sumsBySource = new Map<number, Sum>();
  readonly #namingSources: Uint32Array;

  constructor(trace: Trace) {
    this.#trace = trace;
    this.#namingSources = namingSourcesOf(trace);
  }

  /** `ns`: the part of the occurrence that counts. */
  add(label: PartLabel, occurrence: Occurrence, ns: Nanoseconds = lengthOf(occurrence)): void {
    if (ns <= 0) return;
    const sum = this.#sumOf(label, occurrence);
    sum.ns += ns;
    if (lengthOf(occurrence) > lengthOf(sum.longest)) sum.longest = occurrence;
  }

  /** Adds a time in which a slice was on top of its stack. `times`: how many activities it counts for. */
  addCode(kind: 'run' | 'blocked', slice: SliceIndex, fromNs: Nanoseconds, toNs: Nanoseconds, times = 1): void {
    const ns = toNs - fromNs;
    if (!(ns > 0)) return;
    const source = this.#namingSources[slice];
    const known = this.#sumsBySource.get(kind === 'run' ? source : -1 - source);
    // Most stretches are short, and need no object.
    if (known !== undefined && known.ns > 0 && ns < minDetailedNs && ns <= lengthOf(known.longest)) known.ns += ns * times;
    else
      this.#addOccurrence(kind, { thread: threadOfSlice(this.#trace, slice), row: { kind: 'slice', index: slice }, fromNs, toNs }, times);
  }

  #addOccurrence(kind: 'run' | 'blocked', occurrence: Occurrence, times: number): void {
    const trace = this.#trace;
    const { thread, fromNs, toNs } = occurrence;
    const ns = lengthOf(occurrence);
    const ofTask = this.#sumOfTask(kind, occurrence);
    const sum = ns < minDetailedNs ? ofTask : this.#sumOfInnerCode(ofTask, occurrence);
    sum.ns += ns * times;
    if (sum.ns === ns * times || ns > lengthOf(sum.longest)) sum.longest = occurrence;
    if (ns < minDetailedNs || kind === 'blocked') return;
    sum.offCpu = sumOfTimes([
      { ...sum.offCpu, ns: 0 },
      { ...offCpuParts(timeByState(trace, thread, fromNs, toNs)), ns: 0 },
    ]);
  }

  /** The largest first. */
  list(): TimePart[] {
    const parts = Array.from(this.#sums.values(), ({ label, offCpu, ns, longest }) => ({ ...label, ...offCpu, ns, longest }));
    return parts.filter(({ ns }) => ns > 0).sort((a, b) => b.ns - a.ns);
  }

  #sumOf(label: PartLabel, occurrence: Occurrence, key: string = keyOf(label)): Sum {
    return entryOf(this.#sums, key, () => ({ label, ns: 0, offCpu: {}, longest: occurrence }));
  }

  #sumOfTask(kind: 'run' | 'blocked', occurrence: Occurrence): Sum {
    const trace = this.#trace;
    const task = namingTaskOf(trace, trace.slices.task[occurrence.row.index]);
    const source = trace.tasks.source[task];
    return entryOf(this.#sumsBySource, kind === 'run' ? source : -1 - source, () => {
      const name = source === 0 ? '' : trace.strings[trace.tasks.name[task]];
      return this.#sumOf({ kind, name, location: sourceLocation(trace, source) }, occurrence);
    });
  }

  /** Samples meet a synchronous function at any of its lines, so the line is no part of its key. */
  #sumOfInnerCode(ofTask: Sum, occurrence: Occurrence): Sum {
    const { kind } = ofTask.label;
    const { name, location } = codeOfSlice(this.#trace, occurrence.row.index, occurrence.fromNs, occurrence.toNs);
    return name === ofTask.label.name ? ofTask : this.#sumOf({ kind, name, location }, occurrence, `${kind} ${name} ${location?.file}`);
  }
}

/** Adds up several lists. The largest first. */
export function joinParts(parts: readonly TimePart[]): TimePart[] {
  const joined = Array.from(Map.groupBy(parts, keyOf).values(), (same) => ({
    ...same.reduce((most, part) => (lengthOf(part.longest) > lengthOf(most.longest) ? part : most)),
    ...sumOfTimes(same),
  }));
  return joined.sort((a, b) => b.ns - a.ns);
}

function keyOf({ kind, name, location }: PartLabel): string {
  return `${kind} ${name} ${location?.file}:${location?.line}`;
}

function lengthOf({ fromNs, toNs }: Occurrence): Nanoseconds {
  return toNs - fromNs;
}
