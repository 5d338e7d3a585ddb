// Adds to the finding of a retried job what its attempts have repeated.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findOwnRow } from '../../attempts/contradictions.ts';
import { ownLineOf } from '../../attempts/effectLines.ts';
import { attemptsAround, findRepeats } from '../../attempts/repeats.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Failure } from './failures.ts';

const maxRepeats = 5;
/** The jobs of one finding run the same code, but an early failure repeats nothing. */
const maxJobs = 20;

export function listRepeats(trace: Trace, attempts: readonly SpanIndex[]): Finding['related'] {
  const located = findRepeats(trace, attempts).flatMap(({ message, location }) => (location === null ? [] : [{ message, location }]));
  return located.slice(0, maxRepeats);
}

/** Null if no attempt has repeated an effect, or has failed on one. */
export function describeRetries(trace: Trace, alike: readonly Failure[]): Pick<Finding, 'related' | 'suggestion' | 'hasRepeats'> | null {
  for (const { span, fate } of alike.slice(0, maxJobs)) {
    const attempts = attemptsAround(trace, span);
    if (attempts.length < 2) continue;
    const related = listRepeats(trace, attempts);
    const ownRow = fate === 'final' ? describeOwnRow(trace, attempts) : undefined;
    if (ownRow !== undefined)
      return {
        related: [ownRow, ...related],
        suggestion: translatableText(
          'Let a retry accept its own row, as with ON CONFLICT DO NOTHING, so that it gets to the rest of its work.',
        ),
      };
    if (related.length > 0)
      return {
        related,
        hasRepeats: true,
        suggestion: translatableText('To learn whether a repetition does harm, run explore --retry with your tests.'),
      };
  }
  return null;
}

function describeOwnRow(trace: Trace, attempts: readonly SpanIndex[]): Finding['related'][number] | undefined {
  const found = findOwnRow(trace, attempts);
  const location = found && ownLineOf(trace, found.earlier.action.lines);
  if (!location) return undefined;
  const { earlier, later } = found;
  return {
    location,
    message: translatableText(
      'Attempt {0} failed on the row that attempt {1} had committed with {2}',
      String(later.attempt),
      String(earlier.attempt),
      earlier.action.name,
    ),
  };
}
