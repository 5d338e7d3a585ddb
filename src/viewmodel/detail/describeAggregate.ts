// Describes a wait for several promises: "for the last of fetchPage #3, fetchPage #4 and a promise, which was fetchPage #4".

import { wakerOf } from '../../analysis/causes/waits.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { type AggregateMode, aggregateModes } from '../../model/vocabulary.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { formatCount } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { taskPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';

/** Maximum number of promises to name. The others are only counted. */
const maxNamed = 4;

const modeTexts: Readonly<Record<AggregateMode, string>> = {
  all: translatable('for all of {0}'),
  allSettled: translatable('for all of {0} to settle'),
  any: translatable('for the first of {0} to be fulfilled'),
  race: translatable('for the first of {0} to settle'),
};

/** `row` is an index into the trace's table of aggregates. */
export function aggregatePhrases(index: TraceIndex, row: number): Phrase[] {
  const { mode, wait } = index.trace.aggregates;
  return [...translatePhrases(modeTexts[aggregateModes[mode[row]]], memberPhrases(index, row)), ...deciderPhrases(index, row, wait[row])];
}

function memberPhrases(index: TraceIndex, row: number): Phrase[] {
  const { firstMember, memberTask } = index.trace.aggregates;
  const first = firstMember[row];
  const count = firstMember[row + 1] - first;
  if (count === 0) return [{ text: t('no promises') }];
  const named = count > maxNamed + 1 ? maxNamed : count;
  const phrases: Phrase[] = [];
  for (let at = 0; at < named; at++) {
    if (at > 0) phrases.push({ text: at === count - 1 ? ` ${t('and')} ` : ', ' });
    const task = memberTask[first + at];
    phrases.push(task < 0 ? { text: t('a promise') } : taskPhrase(index, task));
  }
  if (named < count) phrases.push({ text: ` ${t('and {0} more', formatCount(count - named))}` });
  return phrases;
}

/** Names the task that ended the wait, unless it is the waiting task itself. */
function deciderPhrases(index: TraceIndex, row: number, wait: WaitIndex): Phrase[] {
  const { waits, events, aggregates } = index.trace;
  const waker = wakerOf(index.trace, wait);
  const task = waker < 0 ? -1 : events.task[waker];
  if (task < 0 || task === waits.task[wait]) return [];
  const mode = aggregateModes[aggregates.mode[row]];
  const isLast = mode === 'all' || mode === 'allSettled';
  return translatePhrases(isLast ? translatable('; ended by {0}') : translatable(', which was {0}'), taskPhrase(index, task));
}
