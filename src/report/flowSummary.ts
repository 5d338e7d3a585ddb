// Says in a sentence or two where the time of a flow went, and why a job or a handler has no known cause.

import { exactNameOf } from '../analysis/activities/exactName.ts';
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
import { describeOthers } from './flowParts.ts';
import { describeOpenPart } from './flowState.ts';

/** There are none for a flow that consists of one request or test. */
export function sentencesOnFlow(trace: Trace, parts: readonly FlowPart[]): readonly string[] {
  return [...describeFlowTime(trace, parts), describeMissingCause(trace, parts[0].item.index)].filter(Boolean);
}

export function describeFlowTime(trace: Trace, parts: readonly FlowPart[]): readonly string[] {
  const { totalNs, waits, longest } = timeOfFlow(trace, parts);
  const total = formatDuration(totalNs);
  const open = describeOpenPart(trace, parts);
  const queuedNs = waits.reduce((sum, wait) => sum + lengthOf(wait), 0);
  if (queuedNs > longest.ns) {
    const spent = waits.some(({ after }) => after === 'failure')
      ? t('This flow spent {0} of its {1} in queues and back-off.', formatDuration(queuedNs), total)
      : t('This flow spent {0} of its {1} in queues.', formatDuration(queuedNs), total);
    const longestWait = waits.reduce((most, wait) => (lengthOf(wait) > lengthOf(most) ? wait : most));
    return [open || spent, describeLongestWait(trace, longestWait)];
  }
  if (open !== '') return [open];
  const isWhole = longest.span === parts[0].item.index && longest.ns === totalNs;
  return isWhole
    ? []
    : [t('This flow took {0}, of which {1} were in {2}.', total, formatDuration(longest.ns), exactNameOf(trace, longest.span))];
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
