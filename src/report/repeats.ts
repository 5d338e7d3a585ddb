// Words the row that repeated calls, commands or sends share.

import { commandOfSpan } from '../analysis/attribution/commandFacts.ts';
import type { RepeatedTime } from '../analysis/attribution/repeats.ts';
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

/** Empty if some of the repeats have overlapped. */
export function describeRepeats({ isSequential }: RepeatedTime): string {
  return isSequential ? t('one after another') : '';
}
