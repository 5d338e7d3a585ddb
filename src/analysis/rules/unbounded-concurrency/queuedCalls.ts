// Finds the code that has filled the queue of an HTTP agent or pool.

import { activityCode, outcomeCode } from '../../../model/codes.ts';
import type { Observation } from '../../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { callStartedAt, outgoingCallsOf } from '../../activities/callStarts.ts';
import { callerOf, hostOfCall } from '../../calls/outgoingCalls.ts';
import { findingId } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { seenUntil } from '../../traceEnd.ts';
import { type FanOut, findFanOutAround } from './fanOut.ts';
import { thresholds } from './thresholds.ts';

interface Queue {
  /** One of its first calls. */
  readonly call: SpanIndex;
  readonly count: number;
  readonly endNs: Nanoseconds;
}

/** Each takes a pass over the tasks. */
const maxQueues = 10;

export function findQueuedCalls(trace: Trace): readonly Found[] {
  const rows = Map.groupBy(observationsOf(trace, 'callsQueued'), ({ task, callNs }) => `${trace.tasks.thread[task]} ${callNs}`);
  const queues = Array.from(rows.values(), (own) => queueOf(trace, own)).filter(({ call }) => call >= 0 && trace.spans.task[call] >= 0);
  const found = queues
    .sort((a, b) => b.count - a.count)
    .slice(0, maxQueues)
    .flatMap((queue) => describe(trace, queue));
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function queueOf(trace: Trace, rows: readonly Observation<'callsQueued'>[]): Queue {
  const last = rows.at(-1)!;
  const thread = trace.tasks.thread[last.task];
  return {
    call: callStartedAt(trace, thread, last.callNs),
    count: rows.reduce((most, { count }) => Math.max(most, count), 0),
    endNs: last.count === 0 ? last.timeNs : seenUntil(trace, thread),
  };
}

function describe(trace: Trace, queue: Queue): readonly Found[] {
  const { call, count } = queue;
  const fanOut = findFanOutAround(trace, trace.spans.task[call], count);
  const harm = fanOut && harmOf(trace, queue, fanOut);
  if (fanOut === null || (harm === null && count < thresholds.excessiveQueue.value)) return [];
  const caller = callerOf(trace, call);
  const location = sourceLocation(trace, fanOut.source) ?? caller.location;
  const name = fanOut.source === 0 ? caller.name : trace.strings[trace.tasks.name[fanOut.starter]];
  const subject = [capitalizedFunctionName(name), { count }, hostOfCall(trace, call)] as const;
  return [
    {
      id: findingId('queuedCalls', location, name),
      severity: harm === null ? 'information' : 'warning',
      name,
      location,
      count: 1,
      message:
        harm === null
          ? translatableText('{0} started so many calls that {1} waited for a connection to {2}.', ...subject)
          : translatableText('{0} started so many calls that {1} waited for a connection to {2}, and {3}.', ...subject, harm),
      suggestion: translatableText('Start only as many calls as the agent or pool has connections, for example with p-limit.'),
      evidence: [{ kind: 'span', index: call }],
      explains: Array.from(fanOut.started, (index) => ({ kind: 'task', index })),
      related:
        caller.location === null || (caller.location.file === location?.file && caller.location.line === location.line)
          ? []
          : [{ location: caller.location, message: translatableText('The calls are made here') }],
    },
  ];
}

/** A call that fails in the queue of a pool has no record, but the function that has made it has one. */
function harmOf(trace: Trace, { call, count, endNs }: Queue, { started }: FanOut): TranslatableText | null {
  const { spans, tasks } = trace;
  const [startNs, host] = [spans.startNs.at(call), hostOfCall(trace, call)];
  const hasFailed = (other: SpanIndex): boolean => spans.outcome[other] === activityCode.failed && spans.status[other] === 0;
  const isInQueue = (other: SpanIndex): boolean => spans.endNs.at(other) >= startNs && spans.startNs.at(other) <= endNs;
  const failed = Math.max(
    outgoingCallsOf(trace)[spans.thread[call]].filter((other) => hasFailed(other) && isInQueue(other) && hostOfCall(trace, other) === host)
      .length,
    started.filter((task) => tasks.outcome[task] === outcomeCode.rejected).length,
  );
  if (failed >= thresholds.minFailed.value) return translatableText('{0} of them failed', { count: failed });
  return count >= thresholds.excessiveQueue.value && endNs - startNs >= thresholds.longQueueNs.value
    ? translatableText('they took up to {0}', { ns: endNs - startNs })
    : null;
}
