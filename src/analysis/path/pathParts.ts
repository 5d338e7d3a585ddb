// Sums up the steps of a critical path for reports.

import type { Nanoseconds } from '../../model/units.ts';
import type { PathStep } from './pathSteps.ts';

/** One or more steps in which the same code did the same. */
export interface PathPart extends Pick<PathStep, 'what' | 'name' | 'location'> {
  readonly ns: Nanoseconds;
}

/** As a fraction of the path. */
const minPart = 1 / 1000;

/** In order of time. Combines the short steps between two long ones by their code, and drops what is still short. */
export function condensePath(path: readonly PathStep[]): readonly PathPart[] {
  const minNs = path.length === 0 ? 0 : (path.at(-1)!.endNs - path[0].startNs) * minPart;
  const groups: PathPart[][] = [[]];
  for (const { what, name, location, startNs, endNs } of path) {
    const part = { what, name, location, ns: endNs - startNs };
    if (part.ns < minNs) groups.at(-1)!.push(part);
    else groups.push([part], []);
  }
  return groups.flatMap(sumByCode).filter(({ ns }) => ns >= minNs);
}

/** Summed up over the whole path, the longest first. */
export function longestParts(parts: readonly PathPart[]): readonly PathPart[] {
  return sumByCode(parts).sort((a, b) => b.ns - a.ns);
}

function sumByCode(parts: readonly PathPart[]): PathPart[] {
  const sums = new Map<string, PathPart>();
  for (const part of parts) {
    const { what, name, location, ns } = part;
    const key = `${what} ${name} ${location?.file}:${location?.line}:${location?.column}`;
    sums.set(key, { ...part, ns: ns + (sums.get(key)?.ns ?? 0) });
  }
  return [...sums.values()];
}
