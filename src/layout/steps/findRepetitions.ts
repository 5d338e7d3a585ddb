// Finds the steps that only repeat those before them.
//
//     steps    a b c b c b c b c … b c b c d
//     shown    a b c b c └── folded ─┘ b c d      two rounds show the pattern, and the last one how it ends
//
// A step repeats another one if it runs the same code and has the same words. A number in them may count on, as in “tick 1”, “tick 2”.

import type { Repetition, ShownStep } from './stepPicture.ts';

const maxPeriod = 24;
/** Fewer steps are quicker to read than the note that replaces them. */
const minFolded = 16;
const digits = /\d{1,15}/g;

interface Pattern {
  readonly text: string;
  readonly numbers: readonly number[];
}

/** A marked step is never folded. O(steps × maxPeriod²) at worst. */
export function findRepetitions(steps: readonly Pick<ShownStep, 'signature' | 'effects' | 'isMarked'>[]): readonly Repetition[] {
  const patterns = steps.map(patternOf);
  const found: Repetition[] = [];
  for (let start = 0; start < steps.length; start++) {
    for (let period = 1; period <= maxPeriod; period++) {
      let next = start + period;
      while (next < steps.length && !steps[next].isMarked && repeats(patterns, next, start, period)) next++;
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

function patternOf({ signature, effects }: Pick<ShownStep, 'signature' | 'effects'>): Pattern {
  const words = effects.join('\n');
  return { text: `${signature} ${words.replaceAll(digits, '0')}`, numbers: words.match(digits)?.map(Number) ?? [] };
}

/** The first two rounds from `start` say by how much each number changes. */
function repeats(patterns: readonly Pattern[], step: number, start: number, period: number): boolean {
  const previous = patterns[step - period];
  if (patterns[step].text !== previous.text) return false;
  if (step < start + 2 * period) return true;
  const earlier = patterns[step - 2 * period];
  return patterns[step].numbers.every((number, at) => number - previous.numbers[at] === previous.numbers[at] - earlier.numbers[at]);
}
