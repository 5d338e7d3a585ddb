// Sums up the steps of a critical path, for the command line and the timeline.

import { entryOf } from '../../model/entryOf.ts';
import { sumOfTimes, type Timed } from '../../model/trace/offCpu.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { PathStep } from './pathSteps.ts';
import type { Label, StepList } from './stepList.ts';

/** One or more steps in which the same code did the same. */
export interface PathPart extends Pick<PathStep, 'what' | 'name' | 'location'>, Timed {
  /** Continues a sentence such as `f waited 3 ms`: `for Redis GET`. */
  readonly detail?: string;
  /** For a repeating timer that may only have polled shared memory: the code that another thread ran meanwhile. */
  readonly beside?: string;
}

/** Adds up the times of the parts with the same key. A sum has the other fields of its longest part. */
export class PartSums<Part extends Timed> {
  readonly #sums = new Map<string, { total: Timed; longest: Part }>();

  add(key: string, part: Part): void {
    const sum = entryOf(this.#sums, key, () => ({ total: { ns: 0 }, longest: part }));
    sum.total = sumOfTimes([sum.total, part]);
    if (part.ns > sum.longest.ns) sum.longest = part;
  }

  /** Returns the sums in the order of their first parts. */
  list(): Part[] {
    return Array.from(this.#sums.values(), ({ total, longest }) => ({ ...longest, ...total }));
  }

  /** Removes and returns the sums of at least `minNs`. */
  take(minNs: Nanoseconds): Part[] {
    const taken = [...this.#sums].filter(([, { total }]) => total.ns >= minNs);
    for (const [key] of taken) this.#sums.delete(key);
    return taken.map(([, { total, longest }]) => ({ ...longest, ...total }));
  }

  longestFirst(): Part[] {
    return this.list().sort((a, b) => b.ns - a.ns);
  }
}

export function totalTime(parts: readonly Timed[]): Nanoseconds {
  return parts.reduce((sum, { ns }) => sum + ns, 0);
}

/** A step is short if it takes less than this fraction of the path. */
const minPart = 1 / 1000;

/**
 * In order of time. Combines short steps by their code, until the next long step after which their sum is long. What remains is added to the
 * last part of the same code, so that its total is exact, or dropped if there is none.
 */
export function condensePath(path: StepList, refine?: (step: PathStep, isShort: boolean) => Partial<PathPart>): readonly PathPart[] {
  const minNs = path.durationNs * minPart;
  const parts: PathPart[] = [];
  const short = new PartSums<PathPart>();
  const keys = new Map<Label, string>();
  for (let position = 0; position < path.length; position++) {
    const label = path.labelAt(position);
    const ns = path.durationAt(position);
    const part = { what: label.what, name: label.name, location: label.location, ns, ...refine?.(path.stepAt(position), ns < minNs) };
    const isRefined = part.name !== label.name || part.location !== label.location || part.detail !== undefined;
    if (ns < minNs) short.add(isRefined ? keyOf(part) : entryOf(keys, label, () => keyOf(part)), part);
    else parts.push(...short.take(minNs), part);
  }
  parts.push(...short.take(minNs));
  const lastByKey = new Map(parts.map((part, at) => [keyOf(part), at]));
  for (const rest of short.list()) {
    const at = lastByKey.get(keyOf(rest));
    if (at !== undefined) parts[at] = { ...parts[at], ...sumOfTimes([parts[at], rest]) };
  }
  return parts;
}

/** Summed up over the whole path, the longest first. */
export function longestParts(parts: readonly PathPart[]): readonly PathPart[] {
  const sums = new PartSums<PathPart>();
  for (const part of parts) sums.add(keyOf(part), part);
  return sums.longestFirst();
}

function keyOf({ what, name, location, detail }: PathPart): string {
  return `${what} ${name} ${detail} ${location?.file}:${location?.line}`;
}
