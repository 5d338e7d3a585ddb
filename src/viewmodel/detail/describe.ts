// Builds the details of a selected item: what it is, where, how long it took, why it waited, and its vector clock.

import { explainWait } from '../../analysis/beneath/explainWait.ts';
import { clockAt } from '../../layout/diagram/eventClocks.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import type { Detail, Selection } from '../../protocol/timelineSource.ts';
import { t, translateText } from '../../text/translate.ts';
import { eventOfItem } from '../causes/eventOfItem.ts';
import type { Findings } from '../findings.ts';
import { numberedName, plainText } from '../labels.ts';
import { taskOf } from '../locate.ts';
import type { OpenTrace } from '../openTrace.ts';
import { canAskWhy } from '../values/symptoms.ts';
import { describeCounter } from './describeCounter.ts';
import { describeEvent } from './describeEvent.ts';
import { flowOfEvent, sendsOfTask } from './describeFlow.ts';
import { describeLane } from './describeLane.ts';
import { describeMessage } from './describeMessage.ts';
import { activityLead, describeSpan } from './describeSpan.ts';
import { describeSlice, describeTask, describeWait } from './describeTask.ts';
import type { Description } from './description.ts';
import { fact } from './description.ts';
import { waitSentence } from './waitTarget.ts';
import { whyNoLine } from './whyNoLine.ts';

export function describe(context: OpenTrace, selection: Selection, findings: Findings | null): Detail {
  const { facts, ...rest } = descriptionOf(context.index, selection);
  const finding = findings?.of(selection) ?? null;
  const findingFacts = finding === null ? [] : [fact(t('finding'), translateText(finding.message))];
  const description = { ...rest, facts: [...findingFacts, ...facts] };
  const clockEvent = eventOfItem(context.index, selection);
  const vectorClock = clockEvent < 0 ? [] : clockAt(context.index.trace, clockEvent, selection.kind === 'message' ? selection.index : -1);
  const explanation = selection.kind === 'wait' ? explainWait(context.index.trace, selection.index) : null;
  const text = explanation === null ? '' : translateText(explanation);
  const lead = [
    ...findingFacts.map(({ value }) => value),
    ...(selection.kind === 'wait' ? [waitSentence(context.index, selection.index)] : []),
    ...((finding === null ? '' : translateText(finding.message)).includes(text) ? [] : [[{ text }]]),
    ...(selection.kind === 'span' && context.index.trace.spans.lane[selection.index] >= 0
      ? activityLead(context.index, selection.index)
      : []),
    ...(selection.kind === 'task' ? sendsOfTask(context.index.trace, selection.index) : []),
    ...(selection.kind === 'event' ? flowOfEvent(context.index.trace, selection.index) : []),
  ];
  const noLine = description.source === null ? whyNoLine(context.index, selection) : '';
  return {
    ...description,
    ...valueFacts(context.index, selection),
    ...(noLine !== '' && { noLine }),
    lead,
    vectorClock,
    plain: plainDetail(description, vectorClock),
  };
}

function valueFacts(index: TraceIndex, selection: Selection): Pick<Detail, 'canAskWhy' | 'titleWithoutValues'> {
  if (canAskWhy(index.trace, selection)) return { canAskWhy: true };
  const hasInputs = index.trace.values !== undefined && ['task', 'slice', 'wait'].includes(selection.kind);
  return hasInputs ? { titleWithoutValues: numberedName(index, taskOf(index, selection)) } : {};
}

function descriptionOf(index: TraceIndex, selection: Selection): Description {
  switch (selection.kind) {
    case 'task':
      return describeTask(index, selection.index);
    case 'slice':
      return describeSlice(index, selection.index);
    case 'wait':
      return describeWait(index, selection.index);
    case 'event':
      return describeEvent(index, selection.index);
    case 'message':
      return describeMessage(index, selection.index);
    case 'span':
      return describeSpan(index, selection.index);
    case 'lane':
      return describeLane(index, selection.index);
    case 'counter':
      return describeCounter(index, selection.index, selection.atNs);
    default:
      return assertUnreachable(selection);
  }
}

function plainDetail(description: Description, vectorClock: Detail['vectorClock']): string {
  const lines = [description.title, description.kind];
  for (const { name, value } of description.facts) lines.push(`${name}: ${plainText(value)}`);
  if (vectorClock.length > 0) lines.push(`${t('clock')}: ${vectorClock.map(({ thread, value }) => `${thread} ${value}`).join(' · ')}`);
  if (description.work?.rows.length) lines.push('', t('Its calls'));
  for (const { depth, label, time, remarks } of description.work?.rows ?? [])
    lines.push(`${'  '.repeat(depth)}${label}  ${time}${remarks && ` (${remarks})`}`);
  if (description.history.lines.length > 0) lines.push('', description.history.title);
  for (const { time, text } of description.history.lines) lines.push(`${time}  ${plainText(text)}`);
  return lines.join('\n');
}
