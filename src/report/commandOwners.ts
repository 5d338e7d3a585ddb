// Words who has sent a command, and that a request can lack some of its commands.

import { commandOfSpan } from '../analysis/attribution/commandFacts.ts';
import { senderWithoutLine } from '../analysis/attribution/commandSenders.ts';
import { countUnownedDuring, mayLackSampledCommands } from '../analysis/attribution/missingCommands.ts';
import { startsOf } from '../analysis/attribution/startedSpans.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** Empty if all commands that were sent during an activity are accounted for. */
export function describeUnowned(trace: Trace, activity: SpanIndex): string {
  if (mayLackSampledCommands(trace, activity)) return t('Commands can be missing here. Under load, only samples of them were recorded.');
  const count = countUnownedDuring(trace, activity);
  if (count === 0) return '';
  return t('Commands can be missing here. Sent meanwhile for an unknown request: {0}.', formatCount(count));
}

/** The method of a package that has sent a command. Empty if it is unknown, or if the command has a line of the user. */
export function methodOfCommand(trace: Trace, span: SpanIndex): string {
  return senderWithoutLine(trace, commandOfSpan(trace).get(span))?.method ?? '';
}

/** Empty unless it is a batch. */
export function describeSharing(trace: Trace, span: SpanIndex): string {
  const others = startsOf(trace).get(span)?.sharedWith?.length ?? 0;
  return others === 0 ? '' : t('shared by {0} requests', formatCount(others + 1));
}
