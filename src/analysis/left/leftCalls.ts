// The outgoing calls that have not ended, and the connections that were refused again and again.

import { activityCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { MessageIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { isRefusal } from '../../model/trace/refusals.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitAt } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isPlainCall } from '../../model/userCode.ts';
import { outgoingCallsOf } from '../activities/callStarts.ts';
import { awaitBehind } from '../blocks/awaitBehind.ts';
import { type CallStage, stageOfCall } from '../calls/callParts.ts';
import { sourceBehind } from '../things/sourceBehind.ts';
import { placeOf } from '../waitGraph/describeWaits.ts';
import { groupByLine, type Left, type Moment } from './left.ts';

/** A client that waits for its server to start tries a few times. */
const minRefusals = 3;

export function leftCalls(moment: Moment): readonly Left[] {
  return [...openCalls(moment), ...refusals(moment)];
}

const callTexts: Readonly<Record<CallStage | 'givenUp', (name: string, ns: number, count: number) => TranslatableText>> = {
  queued: (name, ns, count) =>
    count === 1
      ? translatableText('{0} has waited {1} for a connection, or for the end of its body.', name, { ns })
      : translatableText(
          '{2} calls such as {0} have waited up to {1} for a connection, or for the ends of their bodies.',
          name,
          { ns },
          { count },
        ),
  givenUp: (name, _ns, count) =>
    count === 1
      ? translatableText('{0} was never sent, and the await at this line no longer waits for it.', name)
      : translatableText('{1} calls such as {0} were never sent, and the await at this line no longer waits for them.', name, { count }),
  sent: (name, ns, count) =>
    count === 1
      ? translatableText('{0} has had no response for {1}.', name, { ns })
      : translatableText('{2} calls such as {0} have had no response for up to {1}.', name, { ns }, { count }),
  answered: (name, ns, count) =>
    count === 1
      ? translatableText('The response of {0} has been open for {1}.', name, { ns })
      : translatableText('The responses of {2} calls such as {0} have been open for up to {1}.', name, { ns }, { count }),
};

/** O(outgoing calls). */
function openCalls({ trace, timeOf, hasThings, hasLasted }: Moment): readonly Left[] {
  const { spans, strings } = trace;
  const isOpen = (call: SpanIndex, atNs: number): boolean =>
    spans.startNs.at(call) <= atNs && (spans.outcome[call] === activityCode.unfinished || atNs < spans.endNs.at(call));
  const open = trace.threads.flatMap((_, thread) =>
    Array.from(hasThings(thread) ? outgoingCallsOf(trace)[thread] : [])
      .filter((call) => isOpen(call, timeOf(thread)))
      .flatMap((call) => {
        const stage = stageOfCall(trace, call, timeOf(thread));
        if (stage === null) return [];
        const isGivenUp = stage.stage === 'queued' && hasAwaitEnded(trace, call, timeOf(thread));
        return [{ call, thread, sinceNs: stage.sinceNs, stage: isGivenUp ? ('givenUp' as const) : stage.stage }];
      }),
  );
  return groupByLine(
    open,
    ({ call }) => sourceLocation(trace, sourceBehind(trace, spans.task[call], spans.startNs.at(call))),
    ({ stage }) => stage,
  ).map(([location, { 0: first, length: count }]) => ({
    kind: 'call',
    count,
    message: callTexts[first.stage](strings[spans.name[first.call]], timeOf(first.thread) - first.sinceNs, count),
    location,
    related: [],
    evidence: { kind: 'span', index: first.call },
    // A response can be a stream of events.
    isUnusual: (first.stage === 'queued' || first.stage === 'sent') && hasLasted(first.thread, first.sinceNs),
  }));
}

/** A client can reject an aborted call at once, and yet keep it in its queue until a connection is ready. */
function hasAwaitEnded(trace: Trace, call: SpanIndex, atNs: number): boolean {
  const task = trace.spans.task[call];
  const startNs = trace.spans.startNs.at(call);
  const wait = isPlainCall(trace, task) ? waitAt(trace, task, startNs) : awaitBehind(trace, task, startNs);
  if (wait < 0 || !(trace.waits.endNs.at(wait) <= atNs)) return false;
  return placeOf(trace, trace.waits.source[wait]) === placeOf(trace, sourceBehind(trace, task, startNs));
}

/** Only those since the last message that has left for the address. O(messages). */
function refusals({ trace, timeOf, hasLaterThings }: Moment): readonly Left[] {
  const { messages, events, strings } = trace;
  const refused = new Map<string, MessageIndex[]>();
  const keyOf = (row: MessageIndex): string => `${threadOfEvent(trace, messages.send[row])} ${messages.peer[row]}`;
  const timeOfSend = (row: MessageIndex): number => events.timeNs.at(messages.send[row]);
  const isPast = (row: MessageIndex): boolean => {
    const thread = messages.send[row] < 0 ? -1 : threadOfEvent(trace, messages.send[row]);
    return thread >= 0 && hasLaterThings(thread) && timeOfSend(row) <= timeOf(thread);
  };
  for (let row = 0; row < messages.count; row++) if (isRefusal(trace, row) && isPast(row)) entryOf(refused, keyOf(row), () => []).push(row);
  const reachedNs = new Map<string, number>();
  for (let row = 0; refused.size > 0 && row < messages.count; row++)
    if (!isRefusal(trace, row) && isPast(row)) reachedNs.set(keyOf(row), Math.max(reachedNs.get(keyOf(row)) ?? 0, timeOfSend(row)));
  return [...refused].flatMap(([key, all]): Left[] => {
    const rows = all.filter((row) => timeOfSend(row) > (reachedNs.get(key) ?? 0));
    if (rows.length < minRefusals) return [];
    const sourceOf = (row: MessageIndex): number =>
      messages.nameSource[row] || sourceBehind(trace, events.task[messages.send[row]], timeOfSend(row));
    const [count, peer] = [rows.length, strings[messages.peer[rows[0]]]];
    const location = sourceLocation(trace, sourceOf(rows[0]) || sourceOf(rows.at(-1)!));
    if (location === null) return [];
    const message = translatableText(
      '{0} connections to {1} were refused, and no data was transferred after the first refusal.',
      { count },
      peer,
    );
    const evidence = { kind: 'event', index: messages.send[rows[0]] } as const;
    return [{ kind: 'refused', count, message, location, related: [], evidence, isUnusual: true }];
  });
}
