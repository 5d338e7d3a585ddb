// Finds the steps that only repeat those before them.
//
//     steps    a b c b c b c b c … b c b c d
//     shown    a b c b c └── folded ─┘ b c d      two rounds show the pattern, and the last one how it ends

import type { Repetition, ShownStep } from './stepPicture.ts';

const maxPeriod = 24;
/** Fewer steps are quicker to read than the note that replaces them. */
const minFolded = 16;

/** A marked step is never folded. O(steps × maxPeriod²) at worst. */
export function findRepetitions(steps: readonly Pick<ShownStep, 'signature' | 'isMarked'>[]): readonly Repetition[] {
  const found: Repetition[] = [];
  for (let start = 0; start < steps.length; start++) {
    for (let period = 1; period <= maxPeriod; period++) {
      let next = start + period;
      while (next < steps.length && !steps[next].isMarked && steps[next].signature === steps[next - period].signature) next++;
      const foldedRounds = Math.floor((next - start) / period) - 3;
      if (foldedRounds * period < minFolded) continue;
      const first = start + 2 * period;
      const end = first + foldedRounds * period;
      found.push({ first, end });
      start = end + period - 1;
      break;
    }
  }
  return found;
}
