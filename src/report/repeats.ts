// Words the row that repeated calls, commands or sends share.

import { commandOfSpan } from '../analysis/attribution/commandFacts.ts';
import { senderWithoutLine } from '../analysis/attribution/commandSenders.ts';
import type { RepeatedTime } from '../analysis/attribution/repeats.ts';
import { thresholds } from '../analysis/rules/sequential-awaits/thresholds.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { titleOfActivity } from './flowParts.ts';

/** `40 × SELECT product_variant`, or only the title of a single one. */
export function titleOfRepeats(count: number, title: string): string {
  return count === 1 ? title : `${formatCount(count)} × ${title}`;
}

/** Outgoing calls with different paths share their route. */
export function nameOfRepeats(trace: Trace, span: SpanIndex): string {
  return commandOfSpan(trace).has(span) ? titleOfActivity(trace, span, false) : trace.strings[trace.spans.name[span]];
}

/** Empty if some of the repeats have overlapped, or if they are too few to suggest a loop. */
export function describeRepeats({ isSequential, count }: RepeatedTime): string {
  return isSequential && count >= thresholds.minQueries.value ? t('one after another') : '';
}

/** As {@link describeRepeats}, with the package that has sent all commands whose sender is known. */
export function captionOfRepeats(trace: Trace, spans: readonly SpanIndex[], time: RepeatedTime): string {
  const senders = spans.flatMap((span) => senderWithoutLine(trace, commandOfSpan(trace).get(span))?.package ?? []);
  const place = new Set(senders).size === 1 ? t('in {0}', senders[0]) : '';
  return [describeRepeats(time), place].filter(Boolean).join(', ');
}
