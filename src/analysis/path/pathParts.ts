// Sums up the steps of a critical path for reports.

import type { Nanoseconds } from '../../model/units.ts';
import type { PathStep } from './pathSteps.ts';
import type { StepList } from './stepList.ts';

/** One or more steps in which the same code did the same. */
export interface PathPart extends Pick<PathStep, 'what' | 'name' | 'location'> {
  readonly ns: Nanoseconds;
}

/** By code, in the order of the first parts. */
type Sums = Map<string, PathPart>;

/** As a fraction of the path. */
const minPart = 1 / 1000;

/** In order of time. Combines the short steps between two long ones by their code, and drops what is still short. */
export function condensePath(path: StepList): readonly PathPart[] {
  const minNs = path.durationNs * minPart;
  const parts: PathPart[] = [];
  let short: Sums = new Map();
  for (const { what, name, location, startNs, endNs } of path) {
    const part = { what, name, location, ns: endNs - startNs };
    if (part.ns < minNs) addPart(short, part);
    else {
      parts.push(...longParts(short, minNs), part);
      short = new Map();
    }
  }
  return parts.concat(longParts(short, minNs));
}

/** Summed up over the whole path, the longest first. */
export function longestParts(parts: readonly PathPart[]): readonly PathPart[] {
  const sums: Sums = new Map();
  for (const part of parts) addPart(sums, part);
  return [...sums.values()].sort((a, b) => b.ns - a.ns);
}

function addPart(sums: Sums, { what, name, location, ns }: PathPart): void {
  const key = `${what} ${name} ${location?.file}:${location?.line}:${location?.column}`;
  sums.set(key, { what, name, location, ns: ns + (sums.get(key)?.ns ?? 0) });
}

function longParts(sums: Sums, minNs: Nanoseconds): readonly PathPart[] {
  return [...sums.values()].filter(({ ns }) => ns >= minNs);
}
