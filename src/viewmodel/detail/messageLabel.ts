// Names a message from the sender's or the receiver's point of view: "the response 200", "a message from reader 1".

import { peerName } from '../../analysis/peerNames.ts';
import { threadName } from '../../analysis/threadNames.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, MessageIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { codeOf, transports } from '../../model/vocabulary.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { t } from '../../text/translate.ts';
import { transportLabel } from '../labels.ts';

const atomics = codeOf(transports, 'atomics');

/** The message that stands for a receive; −1 if it has none. Of several in one read, the last one with a name, which is nearest to its cause. */
export function receivedMessage({ trace, messages }: TraceIndex, event: EventIndex): MessageIndex {
  const received = messages.receivedBy(event);
  const linked = received.find((message) => trace.messages.basis[message] !== 0);
  return linked ?? received.findLast((message) => trace.messages.name[message] !== 0) ?? received[0] ?? -1;
}

/** `end` is the point of view. */
export function messagePhrase(index: TraceIndex, message: MessageIndex, end: 'sender' | 'receiver'): Phrase {
  return { text: messageText(index, message, end), select: { kind: 'message', index: message } };
}

function messageText({ trace }: TraceIndex, message: MessageIndex, end: 'sender' | 'receiver'): string {
  const { messages, strings } = trace;
  if (messages.transport[message] === atomics) return t('the Atomics notification');
  const name = strings[messages.name[message]];
  if (messages.status[message] > 0) return t('the response {0}', name);
  if (name !== '' && ['http', 'http2'].includes(transports[messages.transport[message]])) return t('the request {0}', name);
  const other = end === 'sender' ? messages.receive : messages.send;
  const otherEnd = other[message] < 0 ? peerName(trace, messages.peer[message]) : threadName(trace, threadOfEvent(trace, other[message]));
  if (name !== '' && other[message] < 0) return t('the message {0}', name);
  if (name !== '') return end === 'sender' ? t('the message {0} to {1}', name, otherEnd) : t('the message {0} from {1}', name, otherEnd);
  if (otherEnd === '') return t('a message over {0}', transportLabel(messages.transport[message]));
  return end === 'sender' ? t('a message to {0}', otherEnd) : t('a message from {0}', otherEnd);
}
