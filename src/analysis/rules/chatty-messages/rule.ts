// The rule `chatty-messages`: thousands of messages between two threads, with almost no work for each.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { MessageIndex } from '../../../model/trace/indexes.ts';
import { runOf } from '../../../model/trace/runs.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { codeOf, taskKinds, transports } from '../../../model/vocabulary.ts';
import { busyTime } from '../../blocks/blocks.ts';
import { nearestUserCode } from '../../blocks/nearestUserCode.ts';
import { threadHas } from '../../coverage.ts';
import { findingId } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { threadName } from '../../threadNames.ts';
import { thresholds } from './thresholds.ts';

export const chattyMessages: Rule = {
  name: 'chatty-messages',
  question: 'Are there too many small messages?',
  help: `A thread sent at least ${thresholds.minMessages.text} messages to a worker or another process in quick succession, and the receiver typically needed less than ${thresholds.maxWorkNs.text} for each. Copying a message and waking its receiver then costs about as much as the work, or more.

Send an array of items in one message, or share the data in a \`SharedArrayBuffer\`. Work that is this short may be faster without a second thread.

The rule ignores sockets, messages that a timer paces, and messages that take a small part of the run. Recording adds to the time of each message. The finding is at the sender's next \`await\`, or at its function.`,
  severity: 'information',
  thresholds,
  needs: 'level full',
  suggestion: translatableText('Send many items in one message.'),
  find(trace) {
    const found = conversationsOf(trace).flatMap((directions) => {
      if (!directions.every((own) => isChatty(trace, own))) return [];
      return directions.flatMap((own) => findingOf(trace, own) ?? []).slice(0, 1);
    });
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), ([first]) => first);
  },
};

type Direction = readonly MessageIndex[];

const portCodes = new Set((['messagePort', 'worker', 'ipc', 'workerMessage'] as const).map((name) => codeOf(transports, name)));
const samples = 100;

/** For each pair of threads, the directions with many messages. The one that began is first. O(messages). */
function conversationsOf(trace: Trace): readonly (readonly Direction[])[] {
  const { messages, threads, events } = trace;
  const directions = new Map<number, MessageIndex[]>();
  for (let message = 0; message < messages.count; message++) {
    if (!portCodes.has(messages.transport[message]) || messages.send[message] < 0 || messages.receive[message] < 0) continue;
    const [from, to] = [threadOfEvent(trace, messages.send[message]), threadOfEvent(trace, messages.receive[message])];
    const key = 2 * (Math.min(from, to) * threads.length + Math.max(from, to)) + Number(from < to);
    if (!directions.has(key)) directions.set(key, []);
    if (from !== to) directions.get(key)!.push(message);
  }
  const frequent = [...directions].filter(([, own]) => own.length >= thresholds.minMessages.value);
  for (const [, own] of frequent) own.sort((a, b) => messages.receive[a] - messages.receive[b]);
  frequent.sort(([, a], [, b]) => events.timeNs.at(messages.send[a[0]]) - events.timeNs.at(messages.send[b[0]]));
  return Array.from(Map.groupBy(frequent, ([key]) => Math.floor(key / 2)).values(), (pair) => pair.map(([, own]) => own));
}

/** Medians, because a busy machine interrupts some of the messages for long. */
function isChatty(trace: Trace, own: Direction): boolean {
  const { messages, events } = trace;
  const receiver = threadOfEvent(trace, messages.receive[own[0]]);
  const sentNs = (at: number): number => events.timeNs.at(messages.send[own[at]]);
  const receivedNs = (at: number): number => events.timeNs.at(messages.receive[own[at]]);
  const median = (measure: (at: number) => number): number =>
    Float64Array.from({ length: samples }, (_, at) => measure(Math.floor((at * (own.length - 1)) / samples))).sort()[samples / 2];
  let activeNs = 0;
  for (let at = 1; at < own.length; at++)
    if (receivedNs(at) - receivedNs(at - 1) < thresholds.maxBreakNs.value) activeNs += receivedNs(at) - receivedNs(at - 1);
  return (
    threadHas(trace, receiver, 'level full') &&
    activeNs >=
      Math.max(thresholds.minActiveNs.value, (runOf(trace, receiver).durationNs - receivedNs(0)) * thresholds.minPartOfRun.value) &&
    median((at) => sentNs(at + 1) - sentNs(at)) < thresholds.maxIntervalNs.value &&
    median((at) => busyTime(trace, receiver, receivedNs(at), receivedNs(at + 1))) < thresholds.maxWorkNs.value
  );
}

/** Null if the sender is a library or a tool. */
function findingOf(trace: Trace, own: Direction): Found | null {
  const { messages, events, tasks } = trace;
  const send = messages.send[own[own.length >> 1]];
  const last = messages.receive[own.at(-1)!];
  const { name, location } = nearestUserCode(trace, events.task[send], events.timeNs.at(send));
  if (location === null && taskKinds[tasks.kind[events.task[send]]] !== 'root') return null;
  const message = translatableText(
    '{0} sent {1} messages to {2} in {3}, with almost no work for each.',
    capitalizedFunctionName(name),
    { count: own.length },
    threadName(trace, threadOfEvent(trace, last)),
    { ns: events.timeNs.at(last) - events.timeNs.at(messages.send[own[0]]) },
  );
  const id = findingId('chattyMessages', location, name);
  return {
    id,
    severity: 'information',
    name,
    location,
    count: own.length,
    message,
    related: [],
    evidence: [{ kind: 'event', index: send }],
  };
}
