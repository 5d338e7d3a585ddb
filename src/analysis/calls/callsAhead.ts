// Names the outgoing calls that used the connections to a host while another call was queued for one.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { outgoingCallsOf } from '../activities/callStarts.ts';
import { type CallParts, partsOfCall, stageOfCall } from './callParts.ts';
import { callerOf, hostOfCall } from './outgoingCalls.ts';

/** Looks at the middle of the call's time in the queue. Null if no other call to its host was in progress then. O(calls). */
export function describeCallsAhead(trace: Trace, { call }: CallParts): TranslatableText | null {
  const { spans, strings } = trace;
  const startNs = spans.startNs.at(call);
  const atNs = startNs + partsOfCall(trace, call, startNs, Infinity)!.queuedNs / 2;
  const isInProgress = (other: SpanIndex): boolean => {
    const stage = spans.endNs.at(other) <= atNs ? undefined : stageOfCall(trace, other, atNs)?.stage;
    return stage === 'sent' || stage === 'answered';
  };
  const ahead = outgoingCallsOf(trace)[spans.thread[call]].filter(
    (other) => isInProgress(other) && hostOfCall(trace, other) === hostOfCall(trace, call),
  );
  const location = ahead.length === 0 ? null : callerOf(trace, ahead[0]).location;
  if (location === null) return null;

  const parts = [strings[spans.name[ahead[0]]], shortLocation(location)] as const;
  if (ahead.length === 1) return translatableText('Meanwhile, {0} at {1} held a connection to that host.', ...parts);
  return translatableText('Meanwhile, {2} calls such as {0} at {1} held connections to that host.', ...parts, { count: ahead.length });
}
