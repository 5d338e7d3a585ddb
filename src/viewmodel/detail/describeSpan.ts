// Describes a span: garbage collection, a stall, a `performance.measure`, a gap in the recording or an activity.

import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { SpanIndex } from '../../model/indexes.ts';
import { activityOutcomes } from '../../model/vocabulary.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { spanKindLabel } from '../kindLabels.ts';
import { sourcePhrases, taskPhrase, threadPhrase } from '../labels.ts';
import { type Description, noHistory, sourceOrTask } from './description.ts';
import { historyOfTask } from './history.ts';
import { cpuFacts } from './machineFacts.ts';

export function describeSpan(index: TraceIndex, span: SpanIndex): Description {
  const { spans, strings } = index.trace;
  const word = spanKindLabel(spans.kind[span]);
  const task = spans.task[span];
  return {
    title: strings[spans.name[span]] || word,
    kind: word,
    source: sourceOrTask(index.trace, spans.source[span], task),
    facts: [
      ...activityFacts(index, span),
      {
        name: t('duration'),
        value: [
          {
            text: t(
              '{0}, starting at {1}',
              formatDuration(endOfSpan(index, span) - spans.startNs.at(span)),
              formatInstant(spans.startNs.at(span)),
            ),
          },
        ],
      },
      ...cpuFacts(index, spans.thread[span], spans.startNs.at(span), endOfSpan(index, span)),
      { name: t('thread'), value: [threadPhrase(index.trace, spans.thread[span])] },
      ...(task >= 0 ? [{ name: t('task'), value: [taskPhrase(index, task)] }] : []),
    ],
    history: task >= 0 ? historyOfTask(index, task) : noHistory,
    messages: [],
  };
}

/** Of a request or test: `failed · 503`. */
export function outcomePhrases({ trace: { spans, strings } }: TraceIndex, span: SpanIndex): Phrase[] {
  return [{ text: [t(activityOutcomes[spans.outcome[span]]), strings[spans.detail[span]]].filter(Boolean).join(' · ') }];
}

function activityFacts(index: TraceIndex, span: SpanIndex): Description['facts'] {
  const { lane, source, traceId } = index.trace.spans;
  if (lane[span] < 0) return [];
  const location = sourcePhrases(index.trace, source[span], '');
  return [
    { name: t('outcome'), value: outcomePhrases(index, span) },
    ...(traceId[span] === 0 ? [] : [{ name: t('trace id'), value: [{ text: index.trace.strings[traceId[span]] }] }]),
    ...(location.length > 0 ? [{ name: t('source'), value: location }] : []),
  ];
}
