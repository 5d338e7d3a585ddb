// The flows of a trace as data, for `flows --json` and the library.

import { endOfActivity } from '../../analysis/activities/endOfActivity.ts';
import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { refusalOf } from '../../analysis/activities/operations.ts';
import { outcomeOfAttempt } from '../../analysis/attribution/attempts.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { packageSenderOf } from '../../analysis/attribution/commandSenders.ts';
import { causesOfActivity, handlersOfSend, sendsOf, sendsOfActivity } from '../../analysis/attribution/handoffs.ts';
import { countUnownedDuring } from '../../analysis/attribution/missingCommands.ts';
import { durationOfFlow, flowsOf } from '../../analysis/flows/flows.ts';
import type { FlowPart } from '../../analysis/flows/flowTree.ts';
import { flowsWith, outputOfActivity, partsOfFlow, placeOfActivity } from '../../analysis/flows/flowTree.ts';
import { timeSince, whyNoHandler } from '../../analysis/flows/openParts.ts';
import { queueWaitOf } from '../../analysis/flows/queueWaits.ts';
import { isScriptMiss } from '../../analysis/services/routineAnswers.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { failureOfActivity, functionOfHandler, titleOfSend } from '../../report/flowParts.ts';
import { sentencesOnFlow } from '../../report/flowSummary.ts';
import type { Activity, Flow } from '../library/api.ts';
import { printableJson } from '../terminal/printable.ts';

/** The flows in which a name or a printed line contains `match`, in any case. Without it, all flows. */
export function findFlows(trace: Trace, match: string | undefined): readonly SpanIndex[] {
  if (match === undefined) return flowsOf(trace);
  const contains = createMatcher(match);
  return flowsWith(trace, (span) => textsOf(trace, span).some(contains));
}

/** `order 7` does not match `order 71`. */
export function createMatcher(match: string): (text: string) => boolean {
  const escaped = match.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const pattern = new RegExp(`${/^\d/.test(match) ? '(?<!\\d)' : ''}${escaped}${/\d$/.test(match) ? '(?!\\d)' : ''}`, 'i');
  return (text) => pattern.test(text);
}

function textsOf(trace: Trace, span: SpanIndex): readonly string[] {
  const names = [trace.strings[trace.spans.name[span]!]!, exactNameOf(trace, span)];
  const handlers = causesOfActivity(trace, span).length > 0 ? [functionOfHandler(trace, span)] : [];
  const sends = sendsOfActivity(trace, span).map(titleOfSend);
  return [...names, ...handlers, ...sends, ...outputOfActivity(trace, span)];
}

/** A send that has a handler is no activity: the handler has its time as `queuedNs`. O(its work). */
export function reportFlow(trace: Trace, span: SpanIndex): Flow {
  const parts = partsOfFlow(trace, span);
  const activities = new Map<FlowPart | null, Activity>();
  for (const part of parts) {
    const parent = activities.get(part.parent);
    const own = part.item.kind === 'send' ? reportLoneSend(trace, part) : reportActivity(trace, part);
    if (own !== null) parent?.children.push(own);
    activities.set(part, own ?? parent!);
  }
  return { ...activities.get(parts[0]!)!, flowDurationNs: durationOfFlow(trace, span), summary: sentencesOnFlow(trace, parts).join(' ') };
}

function reportActivity(trace: Trace, { item: { index: span }, basis, send }: FlowPart): Activity {
  const { spans } = trace;
  const startNs = spans.startNs.at(span);
  const wait = queueWaitOf(trace, span, send);
  const outcome = outcomeOfAttempt(trace, span, (cause) => cause.send === send);
  const failure = outcome === 'succeeded' ? null : failureOfActivity(trace, span);
  const command = commandOfSpan(trace).get(span);
  const sender = command && packageSenderOf(trace, command);
  const unownedCommands = countUnownedDuring(trace, span);
  return {
    name: exactNameOf(trace, span),
    kind: spanKinds[spans.kind[span]!]!,
    outcome: outcome === 'retried' ? 'failed' : outcome,
    startNs,
    durationNs: endOfActivity(trace, span) - startNs,
    queuedNs: wait && wait.toNs - wait.fromNs,
    basis,
    place: failure?.location ?? placeOfActivity(trace, span),
    ...(sender && { sender: { method: sender.method, package: sender.package } }),
    ...(unownedCommands > 0 && { unownedCommands }),
    error: failure?.text ?? (isScriptMiss(trace, span) ? 'NOSCRIPT' : refusalOf(trace, span) || null),
    output: [...outputOfActivity(trace, span)],
    children: [],
  };
}

/** Null if it has a known handler. */
function reportLoneSend(trace: Trace, { item, basis }: FlowPart): Activity | null {
  const send = sendsOf(trace)[item.index]!;
  if (handlersOfSend(trace, send).length > 0) return null;
  const { fact, settled } = send;
  const error = settled?.failure || null;
  return {
    name: [fact.channel, fact.name].filter(Boolean).join('/'),
    kind: 'send',
    outcome: error === null ? 'unknown' : 'failed',
    startNs: fact.timeNs,
    durationNs: (settled ?? fact).timeNs - fact.timeNs,
    queuedNs: whyNoHandler(trace, send) === 'queued' ? timeSince(trace, fact.timeNs) : null,
    basis,
    place: sourceLocation(trace, fact.source),
    error,
    output: [],
    children: [],
  };
}

/** In pieces. Unlike `JSON.stringify`, it can write a chain of jobs that is deeper than the stack. */
export function* jsonOfFlows(trace: Trace, flows: readonly SpanIndex[]): Generator<string, void> {
  yield '{"flows":[';
  for (const [position, span] of flows.entries()) {
    const pending: (Activity | string)[] = [reportFlow(trace, span), position === 0 ? '' : ','];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      if (typeof next === 'string') {
        yield next;
        continue;
      }
      const { children, ...own } = next;
      yield `${printableJson(own).slice(0, -1)},"children":[`;
      pending.push(']}');
      for (const [at, child] of [...children.entries()].reverse()) pending.push(child, at === 0 ? '' : ',');
    }
  }
  yield ']}\n';
}
