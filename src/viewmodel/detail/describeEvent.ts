// Describes an event, such as a mark, a send or a spawn.

import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { sequenceOfEvent, threadOfEvent } from '../../model/trace/threadEvents.ts';
import { boundOf } from '../../model/trace/timeBounds.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { formatBounded } from '../../text/describeClock.ts';
import { formatCount, formatInstant } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { eventKindLabel } from '../kindLabels.ts';
import { sourcePhrases, taskPhrase, threadPhrase } from '../labels.ts';
import { type Description, fact, noHistory, sourceOfEvent } from './description.ts';
import { eventPhrases, historyOfTask } from './history.ts';

export function describeEvent(index: TraceIndex, event: EventIndex): Description {
  const { events, strings } = index.trace;
  const word = eventKindLabel(index.trace, event);
  return {
    title: strings[events.name[event]] || word,
    kind: word,
    source: sourceOfEvent(index.trace, event),
    facts: factsOf(index, event),
    history: events.task[event] < 0 ? noHistory : historyOfTask(index, events.task[event]),
    messages: [...index.messages.sentBy(event), ...index.messages.receivedBy(event)],
  };
}

function factsOf(index: TraceIndex, event: EventIndex): Detail['facts'] {
  const { trace } = index;
  const task = trace.events.task[event];
  const cause = trace.events.cause[event];
  const source = sourcePhrases(trace, trace.events.source[event], '');
  return [
    fact(t('time'), formatBounded(formatInstant(trace.events.timeNs.at(event)), boundOf(trace, event))),
    {
      name: t('thread'),
      value: [
        threadPhrase(trace, threadOfEvent(trace, event)),
        { text: ` · ${t('event {0}', formatCount(sequenceOfEvent(trace, event)))}` },
      ],
    },
    ...(task >= 0 ? [{ name: t('task'), value: [taskPhrase(index, task)] }] : []),
    ...(source.length > 0 ? [{ name: t('source'), value: source }] : []),
    ...(cause >= 0 ? [{ name: t('cause'), value: eventPhrases(index, cause) }] : []),
  ];
}
