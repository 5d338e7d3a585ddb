// The lines with which the report of `run` points to the slowest flow that went through a queue, a broker or a remote call.

import { sendsOf } from '../../analysis/attribution/handoffs.ts';
import { durationOfFlow, extentOfFlow, flowsOf } from '../../analysis/flows/flows.ts';
import { partsOfFlow } from '../../analysis/flows/flowTree.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeResponse, titleOfActivity } from '../../report/flowParts.ts';
import { describeFlowTime } from '../../report/flowSummary.ts';
import { formatDuration } from '../../text/format.ts';
import type { TextStyle } from '../terminal/style.ts';
import { indented } from '../terminal/style.ts';
import { commandOn, nextStepLines } from './nextStep.ts';

export function flowLines(trace: Trace, path: string, style: TextStyle): readonly string[] {
  if (sendsOf(trace).length === 0) return [];
  const flows = flowsOf(trace).filter((span) => extentOfFlow(trace, span).hasHandlers);
  if (flows.length === 0) return [];
  const slowest = flows.reduce((most, span) => (durationOfFlow(trace, span) > durationOfFlow(trace, most) ? span : most));
  const title = [titleOfActivity(trace, slowest, false), describeResponse(trace, slowest)].filter(Boolean).join(', which ');
  const sentences = describeFlowTime(trace, partsOfFlow(trace, slowest));
  const time = sentences.join(' ') || `It took ${formatDuration(durationOfFlow(trace, slowest))}.`;
  return [
    ...indented(`The slowest flow with jobs or handlers is ${title}. ${time}`, style),
    ...nextStepLines({ label: 'Flows', command: commandOn(path, 'flows') }, style),
  ];
}
