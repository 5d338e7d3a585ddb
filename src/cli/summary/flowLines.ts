// The lines with which the report of `run` points to the slowest flow that went through a queue, a broker or a remote call.

import { sendsOf } from '../../analysis/attribution/handoffs.ts';
import { durationOfFlow, extentOfFlow, flowsOf } from '../../analysis/flows/flows.ts';
import { partsOfFlow } from '../../analysis/flows/flowTree.ts';
import { withoutPauses } from '../../analysis/pausable.ts';
import { sumActivities } from '../../analysis/workload/activityTime.ts';
import { answeredRequests } from '../../analysis/workload/requestTime.ts';
import { spanCode } from '../../model/codes.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeResponse, titleOfActivity } from '../../report/flowParts.ts';
import { describeFlowTime } from '../../report/flowSummary.ts';
import { costOfPart } from '../../report/mainPart.ts';
import { formatCount, formatDuration, formatPercent } from '../../text/format.ts';
import type { TextStyle } from '../terminal/style.ts';
import { indented } from '../terminal/style.ts';

export function flowLines(trace: Trace, style: TextStyle): readonly string[] {
  if (sendsOf(trace).length === 0) return [];
  const flows = flowsOf(trace).filter((span) => extentOfFlow(trace, span).hasHandlers);
  if (flows.length === 0) return [];
  const slowest = flows.reduce((most, span) => (durationOfFlow(trace, span) > durationOfFlow(trace, most) ? span : most));
  const text = describeSocketEvents(trace, slowest) ?? describeSlowest(trace, slowest);
  return indented(`${text} The command "flows" lists all.`, style);
}

function describeSlowest(trace: Trace, slowest: SpanIndex): string {
  const title = [titleOfActivity(trace, slowest, false), describeResponse(trace, slowest)].filter(Boolean).join(', which ');
  const sentences = describeFlowTime(trace, partsOfFlow(trace, slowest));
  const time = sentences.join(' ') || `It took ${formatDuration(durationOfFlow(trace, slowest))}.`;
  return `The slowest flow with jobs or handlers is ${title}. ${time}`;
}

/** The slowest message of a socket is often its first, which only sets up the session. So the sum of all with its name says more. */
function describeSocketEvents(trace: Trace, slowest: SpanIndex): string | null {
  const { kind, name } = trace.spans;
  if (kind[slowest] !== spanCode.event) return null;
  const events = answeredRequests(trace).filter((span) => kind[span] === spanCode.event && name[span] === name[slowest]);
  if (events.length < 2) return null;

  const parts = withoutPauses(sumActivities(trace, events)).list();
  const largest = parts.find((part) => part.kind !== 'unseen');
  if (largest === undefined) return null;
  const share = formatPercent(largest.ns / sumOf(parts, ({ ns }) => ns));
  const counted = `${formatCount(events.length)} socket events ${trace.strings[name[slowest]!]}`;
  return `${share} of the total time of ${counted} went into ${costOfPart(trace, largest)}.`;
}
