// The lines of the details that place an activity, a sending call or a printed line in its flow.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { causeOfActivity } from '../../analysis/attribution/caused.ts';
import { causesOfActivity, handlersOfSend, sendsOf } from '../../analysis/attribution/handoffs.ts';
import { remoteOwnerAt } from '../../analysis/attribution/remoteOwners.ts';
import { durationOfFlow, extentOfFlow, firstOfFlow } from '../../analysis/flows/flows.ts';
import { partsOfFlow } from '../../analysis/flows/flowTree.ts';
import { queueWaitOf } from '../../analysis/flows/queueWaits.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { eventCode } from '../../model/codes.ts';
import type { EventIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Phrase } from '../../protocol/selection.ts';
import { describeQueueWait, describeSend, titleOfSend } from '../../report/flowParts.ts';
import { sentencesOnFlow } from '../../report/flowSummary.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { firstShown, hasFlow } from '../own/flowRows.ts';
import { translatePhrases } from '../translatePhrases.ts';

/** A batch can have thousands. */
const maxCauses = 5;

/** What has caused an activity and how long it waited, or else where the time of its flow went. */
export function flowLead(trace: Trace, span: SpanIndex): Phrase[][] {
  if (!hasFlow(trace, span)) return [];
  const wait = queueWaitOf(trace, span);
  const isFirst = causeOfActivity(trace, span) < 0;
  const sentences = isFirst ? sentencesOnFlow(trace, partsOfFlow(trace, span)) : [];
  const texts = [...(wait === null ? [] : [describeQueueWait(trace, wait)]), ...sentences];
  return [...texts.map((text) => [{ text }]), ...causeLines(trace, span), ...(isFirst ? [] : linkToFlow(trace, span))];
}

/** For a printed line or another mark. */
export function flowOfEvent(trace: Trace, event: EventIndex): Phrase[][] {
  const { kind, task, timeNs } = trace.events;
  const owner = kind[event] === eventCode.mark ? remoteOwnerAt(trace, task[event], timeNs.at(event)) : null;
  return owner !== null && hasFlow(trace, firstShown(trace, owner.span)) ? linkToFlow(trace, owner.span) : [];
}

/** What has become of the jobs and messages that a call has sent. */
export function sendsOfTask(trace: Trace, task: TaskIndex): Phrase[][] {
  const sends = sendsByTask(trace).get(task) ?? [];
  const lines = sends.slice(0, maxCauses).flatMap((send) => {
    const text = [titleOfSend(send), describeSend(trace, send)].filter(Boolean).join(': ');
    const handler = handlersOfSend(trace, send).at(-1);
    return [[{ text }], ...(handler === undefined ? [] : [translatePhrases('{0} received it.', linkTo(trace, handler))])];
  });
  return sends.length > maxCauses ? [...lines, [{ text: t('… {0} more', formatCount(sends.length - maxCauses)) }]] : lines;
}

const sendsByTask = oncePerTrace((trace) => Map.groupBy(sendsOf(trace), ({ fact }) => fact.task));

function linkToFlow(trace: Trace, span: SpanIndex): Phrase[][] {
  const first = firstOfFlow(trace, span);
  const { isUnfinished, isQueued } = extentOfFlow(trace, first);
  if (isUnfinished || isQueued) return [translatePhrases('It is a part of the flow {0}, which has not ended.', linkTo(trace, first))];
  return [
    translatePhrases('It is a part of the flow {0}, which took {1}.', linkTo(trace, first), formatDuration(durationOfFlow(trace, first))),
  ];
}

function causeLines(trace: Trace, span: SpanIndex): Phrase[][] {
  const owners = new Map(
    causesOfActivity(trace, span).flatMap(({ owner }) => (owner === null ? [] : [[owner.span, owner.basis] as const])),
  );
  const lines = Array.from(owners)
    .slice(0, maxCauses)
    .map(([owner, basis]) =>
      basis === 'recorded'
        ? translatePhrases('{0} sent it.', linkTo(trace, owner))
        : translatePhrases('{0} presumably sent it.', linkTo(trace, owner)),
    );
  return owners.size > maxCauses ? [...lines, [{ text: t('… {0} more', formatCount(owners.size - maxCauses)) }]] : lines;
}

function linkTo(trace: Trace, span: SpanIndex): Phrase {
  return { text: exactNameOf(trace, span), select: { kind: 'span', index: span } };
}
