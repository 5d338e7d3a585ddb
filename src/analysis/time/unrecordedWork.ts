// The busy time of a thread that has no slices, because level `watch` omits short calls.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Thread, UnrecordedWork } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

type Sampled = Pick<Thread, 'unrecordedWork'>;

/** The samples that overlap the range. O(log samples + result). */
export function unrecordedWorkIn({ unrecordedWork: all }: Sampled, fromNs: Nanoseconds, toNs: Nanoseconds): readonly UnrecordedWork[] {
  const first = countBefore(all.length, (at) => all[at].toNs <= fromNs);
  const end = countBefore(all.length, (at) => all[at].fromNs < toNs);
  return all.slice(first, end);
}

/** A sample counts with the part of it that is inside the range. */
export function unrecordedTime(thread: Sampled, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const partOf = (work: UnrecordedWork): number => (Math.min(toNs, work.toNs) - Math.max(fromNs, work.fromNs)) / (work.toNs - work.fromNs);
  return Math.round(unrecordedWorkIn(thread, fromNs, toNs).reduce((sum, work) => sum + work.ns * partOf(work), 0));
}
