// Says in a sentence or two where the time of a flow went, and why a job or a handler has no known cause.

import { activitiesOf } from '../analysis/activities/taskActivities.ts';
import { causeOfActivity } from '../analysis/attribution/caused.ts';
import type { Cause } from '../analysis/attribution/handoffs.ts';
import { causesOfActivity } from '../analysis/attribution/handoffs.ts';
import { timeOfFlow } from '../analysis/flows/flowTime.ts';
import type { FlowPart } from '../analysis/flows/flowTree.ts';
import type { QueueWait } from '../analysis/flows/queueWaits.ts';
import { workDuring } from '../analysis/flows/queueWaits.ts';
import { threadName } from '../analysis/threadNames.ts';
import { taskCode } from '../model/codes.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translatable } from '../text/translate.ts';
import { describeUnowned } from './commandOwners.ts';
import { describeOthers } from './flowParts.ts';
import { describeOpenPart } from './flowState.ts';
import { costOfPart } from './mainPart.ts';

export function sentencesOnFlow(trace: Trace, parts: readonly FlowPart[]): readonly string[] {
  const first = parts[0].item.index;
  return [...describeFlowTime(trace, parts), describeMissingCause(trace, first), describeUnowned(trace, first)].filter(Boolean);
}

export function describeFlowTime(trace: Trace, parts: readonly FlowPart[]): readonly string[] {
  const { totalNs, waits, parts: timeParts } = timeOfFlow(trace, parts);
  const open = describeOpenPart(trace, parts);
  const largest = timeParts.at(0);
  if (largest === undefined || largest.kind === 'unseen') return open === '' ? [] : [open];
  const spent = t(
    'This flow took {0}, of which {1} went into {2}.',
    formatDuration(totalNs),
    formatDuration(largest.ns),
    costOfPart(trace, largest),
  );
  const isQueued = largest.kind === 'queue' || largest.kind === 'retry';
  const wait = isQueued ? waits.find(({ span }) => span === largest.longest.row?.index) : undefined;
  return [open || spent, ...(wait === undefined ? [] : describeQueueing(trace, wait, open === ''))];
}

/** Says why a job has waited. `isNamed`: whether the sentence before has the length and the queue of the wait. */
function describeQueueing(trace: Trace, wait: QueueWait, isNamed: boolean): readonly string[] {
  const hasReason = wait.after === 'send' && (wait.waitsForOthers || wait.delayNs > 0 || describeOthers(trace, wait) !== null);
  return isNamed && !hasReason ? [] : [describeLongestWait(trace, wait)];
}

function describeLongestWait(trace: Trace, wait: QueueWait): string {
  const duration = formatDuration(lengthOf(wait));
  const { channel } = causesOfActivity(trace, wait.span)[0].received;
  if (wait.after !== 'send') return t('The longest wait was {0}, before a retry in {1}.', duration, channel);
  if (wait.waitsForOthers)
    return t('The longest wait was {0} in {1}, including the wait for the jobs that it depends on.', duration, channel);
  if (wait.delayNs > 0)
    return t(
      'The longest wait was {0} in {1}, including a delay of {2} that the sender set.',
      duration,
      channel,
      formatDuration(wait.delayNs),
    );
  const others = describeOthers(trace, wait);
  if (others === null) return t('The longest wait was {0} in {1}.', duration, channel);
  const concurrent = formatCount(workDuring(trace, wait).maxConcurrent);
  return t(
    'The longest wait was {0} in {1}, whose consumers worked on {2} meanwhile, at most {3} at a time.',
    duration,
    channel,
    others,
    concurrent,
  );
}

const reasons: Readonly<Record<NonNullable<Cause['reason']>, string>> = {
  notTraced: translatable(
    'It starts a flow of its own, because no recorded send matches it. Its sender may not be traced, or may reach the broker at another address.',
  ),
  noKey: translatable('It starts a flow of its own, because neither an id nor its payload identifies its sender.'),
  backlog: translatable('It starts a flow of its own, because its queue had items from before the recording.'),
  missingRecords: translatable('It starts a flow of its own, because the record of its send may be missing.'),
  ambiguous: translatable('It starts a flow of its own, because several flows sent the same id or payload.'),
};

/** Empty unless it is a job or a handler that starts a flow. */
function describeMissingCause(trace: Trace, span: SpanIndex): string {
  const [cause] = causesOfActivity(trace, span);
  if (cause === undefined || causeOfActivity(trace, span) >= 0) return '';
  if (cause.send === null) return t(reasons[cause.reason ?? 'ambiguous']);
  const { fact, thread } = cause.send;
  const location = sourceLocation(trace, fact.source);
  const sender = location === null ? threadName(trace, thread) : shortLocation(location);
  const sent = cause.basis === 'recorded' ? t('{0} sent it', sender) : t('{0} presumably sent it', sender);
  const isOutside = trace.tasks.kind[fact.task] === taskCode.root || activitiesOf(trace)[thread].length === 0;
  return isOutside
    ? t('It starts a flow of its own, because {0} outside of any request, job or test.', sent)
    : t('It starts a flow of its own: {0}, but it is unknown for which request, job or test.', sent);
}

function lengthOf({ fromNs, toNs }: QueueWait): Nanoseconds {
  return toNs - fromNs;
}
