// Replaces the advice of findings that follow from a hang: handles stay open, and timeouts expire. Their own advice would only hide it.

import { entryOf } from '../../model/entryOf.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { threadOfEvidence, timeOfEvidence } from '../findings/evidenceTime.ts';
import type { Finding } from '../findings/finding.ts';
import { isClosingWait } from '../hangs/closingWaits.ts';
import { mayBeInContact } from '../runContacts.ts';

const hangs = /^(?:deadlock|resource-exhausted|never-settled|flag-left-set)$/;
const failures = /^(?:unhandled-rejection|uncaught-exception)$/;

/** `findings`: the most important first. */
export function withAdviceOfCause(trace: Trace, findings: readonly Finding[]): readonly Finding[] {
  const causes = findings.filter(({ rule, location }) => hangs.test(rule) && location !== null);
  const threadOf = ({ evidence }: Finding): ThreadIndex => threadOfEvidence(trace, evidence[0]);
  const closing = new Map<Finding, boolean>();
  const isClosing = (cause: Finding): boolean =>
    cause.rule === 'never-settled' &&
    entryOf(closing, cause, () => cause.evidence.some(({ kind, index }) => kind === 'wait' && isClosingWait(trace, index)));
  return findings.map((finding) => {
    const isTimeout = failures.test(finding.rule) && /time(?:d | ?)out/i.test(JSON.stringify(finding.message.values));
    if (!isTimeout && !(finding.rule === 'keeps-process-open' && finding.evidence[0].kind === 'event')) return finding;
    const first = causes.find((each) => mayBeInContact(trace, threadOf(each), threadOf(finding)));
    // A wait for something to close can be the effect of an open handle.
    const cause = first !== undefined && !isTimeout && isClosing(first) ? undefined : first;
    const isLater = cause !== undefined && timeOfEvidence(trace, cause.evidence[0])[0] <= timeOfEvidence(trace, finding.evidence[0])[0];
    if (cause !== undefined && (isLater || !isTimeout))
      return {
        ...finding,
        suggestion: translatableText('This may follow from the problem at {0}. Look at that first.', shortLocation(cause.location!)),
      };
    return isTimeout
      ? {
          ...finding,
          suggestion: translatableText('Find out what the operation was waiting for. Handling the error does not make it finish.'),
        }
      : finding;
  });
}
