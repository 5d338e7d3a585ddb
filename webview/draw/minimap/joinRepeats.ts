// Joins the repeated steps of a loop, which are too narrow for a label each.

import type { CssPixels, Nanoseconds } from '../../../src/model/units.ts';
import type { BandSegment } from '../../../src/protocol/runStory.ts';

/** A wider segment has room for its own label. */
const maxWidth = 80;
/** Narrower segments between two repeats don't end the loop, if they take less than `maxGapShare` of a repeat. */
const minWidth = 8;
const maxGapShare = 1 / 4;

export type LabeledSegment = BandSegment & { readonly repeats: number };

/** The segments to label. The duration of a joined one is the sum of its repeats. */
export function joinRepeats(segments: readonly BandSegment[], xOf: (timeNs: Nanoseconds) => CssPixels): LabeledSegment[] {
  const joined: LabeledSegment[] = [];
  for (const segment of segments) {
    const { fromNs, toNs, largest } = segment;
    const width = xOf(toNs) - xOf(fromNs);
    if (width < minWidth) continue;
    const last = joined.at(-1);
    if (last?.largest.action.id === largest.action.id && width < maxWidth && fromNs - last.toNs < (toNs - fromNs) * maxGapShare)
      joined[joined.length - 1] = {
        ...last,
        toNs,
        repeats: last.repeats + Number(isRepeat(last, segment)),
        largest: { ...largest, ns: last.largest.ns + largest.ns },
      };
    else joined.push({ ...segment, repeats: 1 });
  }
  return joined;
}

/** Code that runs or loads can be split into several steps, and so can one wait. */
function isRepeat({ largest: { select } }: BandSegment, { largest: next }: BandSegment): boolean {
  return next.action.state === 'waiting' && (next.select.kind !== select.kind || next.select.index !== select.index);
}
