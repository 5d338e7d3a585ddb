// Describes a message: sender, receiver, latency, and why an endpoint is unknown.

import { ownSourceOf } from '../../analysis/causes/ownEnds.ts';
import { handlerOfRequest } from '../../analysis/nodes/servedRequests.ts';
import { peerName } from '../../analysis/peerNames.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { messageBases } from '../../model/kinds/linkKinds.ts';
import { type NameOrigin, nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { labelOfMessage, valuesOfMessage } from '../../model/trace/messageLabels.ts';
import { uncertaintyOfEvents } from '../../model/trace/runs.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { boundOf, hasLatency, hasRealTimes } from '../../model/trace/timeBounds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type UnmatchedReason, unmatchedReasons } from '../../model/vocabulary.ts';
import type { Detail, Phrase } from '../../protocol/timelineSource.ts';
import { formatBounded, formatUncertain } from '../../text/describeClock.ts';
import { formatBytes, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { messageTitle, plainText, sourcePhrases, taskPhrase, threadPhrase, transportLabel } from '../labels.ts';
import { sliceAt } from '../neighbor.ts';
import { receivingTask } from '../swimLanes/callArrows.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { type Description, fact, noHistory, sourceOfEvent, sourceOrTask } from './description.ts';
import { eventPhrases } from './history.ts';

const unmatchedReasonTexts: Readonly<Record<UnmatchedReason, string>> = {
  none: '',
  inFlight: translatable('still in transit when the run ended'),
  peerNotTraced: translatable('the peer was not traced'),
  closed: translatable('the receiver was closed or had no listener'),
  ambiguous: translatable('the sender is ambiguous'),
  lost: translatable('the events of the peer were lost'),
};

const originTexts: Readonly<Record<NameOrigin, string>> = {
  none: '',
  content: translatable('the content of the message'),
  protocol: translatable('the protocol'),
  handshake: translatable('the protocol'),
  sender: translatable('the code that sent it, probably at {0}'),
};

export function describeMessage(index: TraceIndex, message: MessageIndex): Description {
  const { messages } = index.trace;
  const [send, receive] = [messages.send[message], messages.receive[message]];
  const isNamed = messages.name[message] !== 0;
  const title = isNamed || send < 0 ? messageTitle(index.trace, message) : plainText(eventPhrases(index, send, message));
  const receiveSource = sourceOfReceive(index, message);
  return {
    title: labelOfMessage(index.trace, message, title),
    kind: t('{0} message', transportLabel(messages.transport[message])),
    source: sourceOfEvent(index.trace, send < 0 ? receive : send),
    ...(receiveSource && { receiveSource }),
    facts: factsOf(index, message),
    history: noHistory,
    messages: [message],
  };
}

/** The code that has received a message; null if that is unknown. */
export function sourceOfReceive(index: TraceIndex, message: MessageIndex): SourceLocation | null {
  const { trace } = index;
  const source = sourceOrTask(trace, ownSourceOf(trace, trace.messages.receive[message]), receivingTask(index, message));
  return source ?? sourceLocation(trace, handlerOfRequest(trace, message));
}

/** Why the send or the receive of a message is unknown; empty if both are known. */
export function unmatchedText({ messages }: Trace, message: MessageIndex): string {
  return t(unmatchedReasonTexts[unmatchedReasons[messages.reason[message]] ?? 'none']);
}

function factsOf(index: TraceIndex, message: MessageIndex): Detail['facts'] {
  const { messages, strings } = index.trace;
  const { sentNs, receivedNs } = index.messages;
  const latency = receivedNs.at(message) - sentNs.at(message);
  const reason = unmatchedText(index.trace, message);
  const address = strings[messages.peer[message]];
  const name = peerName(index.trace, messages.peer[message]);
  const peer = name.endsWith(address) ? name : `${name} ${address}`;
  const receiver = endpointPhrases(index, messages.receive[message], latency, receivingTask(index, message));
  return [
    { name: t('sent'), value: endpointPhrases(index, messages.send[message], latency) },
    {
      name: t('received'),
      value: [...receiver, ...sourcePhrases(index.trace, ownSourceOf(index.trace, messages.receive[message]), ' · ')],
    },
    ...(Number.isNaN(latency) || !hasRealTimes(index.trace) ? [] : [fact(t('latency'), latencyText(index.trace, message, latency))]),
    ...(messages.bytes[message] >= 0 ? [fact(t('size'), formatBytes(messages.bytes[message]))] : []),
    ...(peer === '' ? [] : [fact(t('peer'), peer)]),
    ...(messageBases[messages.basis[message]] === 'key'
      ? [fact(t('basis'), t('an equal key before and after the untraced peer that passed it on'))]
      : []),
    ...(messageBases[messages.basis[message]] === 'payload'
      ? [fact(t('basis'), t('presumed, because only this send had an equal payload'))]
      : []),
    ...(reason === '' ? [] : [fact(t('unmatched'), reason)]),
    ...nameFacts(index.trace, message),
  ];
}

function latencyText(trace: Trace, message: MessageIndex, ns: number): string {
  if (!hasLatency(trace, message)) return t('not measured, at most {0}', formatDuration(ns));
  return formatUncertain(ns, uncertaintyOfEvents(trace, trace.messages.send[message], trace.messages.receive[message]));
}

/** An HTTP message that is named after its route needs no explanation. */
function nameFacts(trace: Trace, message: MessageIndex): Detail['facts'] {
  const { messages, strings, sources } = trace;
  const [name, route, source] = [messages.name[message], messages.route[message], messages.nameSource[message]];
  const place = `${strings[sources.file[source]].split(/[\\/]/).at(-1)}:${sources.line[source]}`;
  const origin = name === route ? '' : t(originTexts[nameOrigins[messages.origin[message]]], place);
  return [
    ...(origin === '' ? [] : [fact(t('named after'), origin)]),
    ...(route === 0 || route === name ? [] : [fact('HTTP', strings[route])]),
    ...Object.entries(valuesOfMessage(trace, message)).map(([field, value]) => fact(field, String(value))),
  ];
}

function endpointPhrases(index: TraceIndex, event: EventIndex, latencyNs: number, task: number = index.trace.events.task[event]): Phrase[] {
  if (event < 0) return [{ text: t('unknown') }];
  const { trace } = index;
  const at = formatBounded(formatInstant(trace.events.timeNs.at(event), latencyNs), boundOf(trace, event));
  const slice = sliceAt(index, event);
  const time: Phrase = slice === null ? { text: at } : { text: at, select: slice };
  const thread = threadPhrase(trace, threadOfEvent(trace, event));
  return task >= 0
    ? translatePhrases('{0} by {1} in {2}', time, taskPhrase(index, task), thread)
    : translatePhrases('{0} by {1}', time, thread);
}
