// Answers why an item happened when it did, what it led to, and which events have no order with it.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { concurrentRanges } from '../../analysis/causes/concurrentRanges.ts';
import { type CauseChain, type ChainEnd, findCauses } from '../../analysis/causes/findCauses.ts';
import { type ChainStep, momentOfEvent } from '../../analysis/causes/step.ts';
import type { ClockIndex } from '../../analysis/clocks/clocks.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { returnedHandlerOf } from '../../analysis/hangs/returnedHandlers.ts';
import { isUnanswered, lastHandlerOf, openWaitOfRequest } from '../../analysis/hangs/unansweredRequests.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import { hasUnseenSockets } from '../../analysis/unseenSockets.ts';
import { hueOfThread } from '../../layout/hue.ts';
import { foldThreads } from '../../layout/threads/foldThreads.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserTask } from '../../model/userCode.ts';
import type { CauseStep, Causes, ThreadOrder } from '../../protocol/causes.ts';
import type { Selection } from '../../protocol/selection.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translatable, translateCount } from '../../text/translate.ts';
import { unmatchedText } from '../detail/describeMessage.ts';
import { maxHistoryLines } from '../detail/history.ts';
import { spanKindLabel } from '../kindLabels.ts';
import type { OpenTrace } from '../openTrace.ts';
import { caveatOf } from '../statistics/scope.ts';
import { type Anchor, anchorOf } from './anchor.ts';
import { describeStep } from './describeStep.ts';
import { effectsOf } from './effectsOf.ts';
import { eventOfItem } from './eventOfItem.ts';
import { lanePoint, lanesOfThreads } from './lanePoint.ts';
import { mayHaveLedTo } from './unknownOrder.ts';

/** Callbacks of the runtime count only towards `withRuntime`. */
const maxCauses = { listed: 6, withRuntime: 18 };
const maxEffects = 4;

const endTexts: Readonly<Record<ChainEnd, string>> = {
  programStart: translatable('The chain begins with the start of the program.'),
  threadStart: translatable('The chain begins with the start of a thread whose creator was not traced.'),
  interval: translatable('The chain begins with a repeating timer.'),
  io: translatable('The chain begins with an I/O callback ({0}). What triggered it is not in the trace.'),
  sender: translatable('The chain begins with a message whose send is unknown: {0}.'),
  gap: translatable('Earlier causes are in a gap of the recording.'),
  unknown: translatable('No earlier cause was recorded.'),
  limit: translatable('The chain is longer. Select its last link to continue.'),
};

/** Null for items that have no causes, such as lanes. */
export function causesOf(open: OpenTrace, selection: Selection): Causes | null {
  const { index } = open;
  const anchor = anchorOf(index, selection);
  if (anchor === null) return null;
  const event = eventOfItem(index, selection);
  const chain: CauseChain = anchor.point === null ? { steps: [], end: 'unknown', block: -1 } : findCauses(index.trace, anchor.point);
  const latest = describeChain(index, chain.steps.slice(0, maxCauses.withRuntime + 1));
  // A wait for a timer, for example, is itself the last step of its chain.
  const skipped = latest[0]?.select.kind === selection.kind && latest[0].select.index === selection.index ? 1 : 0;
  const steps = withinLimits(latest.slice(skipped));
  return {
    title: titleOf(index, selection, anchor),
    waitStartNs: selection.kind === 'wait' && anchor.step.kind !== 'waited' ? index.trace.waits.startNs.at(selection.index) : undefined,
    ...(selection.kind === 'wait' && largestCause(index, selection.index, chain)),
    own: skipped > 0 ? latest[0] : ownStep(index, selection, anchor),
    cause: { steps, end: endText(index, chain, chain.steps.length - skipped - steps.length) },
    effect: describeEffects(index, selection, anchor),
    point: lanePoint(index.trace, momentOfEvent(index.trace, event)),
    ...describeOrder(open.clocks, event),
  };
}

/** The longest step is a part of the answer, whoever's code it is. */
function describeChain(index: TraceIndex, steps: readonly ChainStep[]): readonly CauseStep[] {
  const longestNs = Math.max(...steps.map(({ from, to }) => to.atNs - from.atNs));
  return steps.map((step) => {
    const isLongest = longestNs > 0 && step.to.atNs - step.from.atNs === longestNs;
    return { ...describeStep(index, step), ...(!isLongest && isRuntimeCallback(index.trace, step) && { isRuntime: true }) };
  });
}

function isRuntimeCallback(trace: Trace, step: ChainStep): boolean {
  if (step.kind !== 'ran' && step.kind !== 'resumed' && step.kind !== 'woke') return false;
  return !isUserTask(trace, trace.slices.task[step.slice]);
}

function withinLimits(steps: readonly CauseStep[]): readonly CauseStep[] {
  const lastListed = steps.filter(({ isRuntime }) => !isRuntime).at(maxCauses.listed - 1);
  return steps.slice(0, lastListed === undefined ? maxCauses.withRuntime : steps.indexOf(lastListed) + 1);
}

/** The steps of the chain that lie within a wait, the latest first. */
export function historyOfWait(index: TraceIndex, wait: WaitIndex): Detail['history'] {
  const { point, step: own } = anchorOf(index, { kind: 'wait', index: wait }) ?? {};
  const steps = point ? findCauses(index.trace, point).steps.filter(({ to }) => to.atNs > index.trace.waits.startNs.at(wait)) : [];
  const lines = (steps.length > 0 || !own ? steps : [own]).slice(0, maxHistoryLines).map((step) => {
    const { time, text, select, source } = describeStep(index, step);
    return { time, text: [{ text, select }, ...(source === null ? [] : [{ text: ' ' }, { text: shortLocation(source), source }])] };
  });
  return { title: t('Causes of the wait, the latest first'), lines };
}

/** The chain starts with the end of the wait, so its longest step can be far down. */
function largestCause(index: TraceIndex, wait: WaitIndex, { steps }: CauseChain): Pick<Causes, 'largest'> {
  const lengths = steps.map(({ from, to }) => to.atNs - Math.max(from.atNs, index.trace.waits.startNs.at(wait)));
  const at = lengths.indexOf(Math.max(...lengths));
  return at > 0 && lengths[at] > 0 ? { largest: describeStep(index, steps[at]) } : {};
}

export function ownStep(index: TraceIndex, select: Selection, { step }: Anchor): Causes['own'] {
  const { spans } = index.trace;
  const own = { ...describeStep(index, step), select };
  if (select.kind !== 'span') return own;
  if (isUnanswered(index.trace, select.index)) return { ...own, ...describeUnanswered(index.trace, select.index) };
  return {
    ...own,
    source: null,
    text: t('{0}: last activity', exactNameOf(index.trace, select.index) || spanKindLabel(spans.kind[select.index])),
  };
}

function describeUnanswered(trace: Trace, request: SpanIndex): Pick<Causes['own'], 'text' | 'source'> {
  const { spans, strings, tasks, waits } = trace;
  const [wait, handler] = [
    openWaitOfRequest(trace, request),
    lastHandlerOf(trace, request) || (tasks.source[returnedHandlerOf(trace, request)] ?? 0),
  ];
  if (wait >= 0)
    return {
      text: t('{0} did not get past this wait', strings[tasks.name[waits.task[wait]]]),
      source: sourceLocation(trace, waits.source[wait]),
    };
  const route = strings[spans.name[request]];
  const text =
    handler === 0 ? t('{0} was received, and no response followed', route) : t('The last handler of {0} sent no response', route);
  return { text, source: sourceLocation(trace, handler) };
}

function titleOf(index: TraceIndex, selection: Selection, { step }: Anchor): string {
  if (selection.kind === 'span')
    return isUnanswered(index.trace, selection.index) ? t('Why did it get no response?') : t('What led to its end?');
  if (selection.kind !== 'wait') return t('What led to this?');
  return step.kind === 'waited'
    ? t('What led to this wait?')
    : t('Why did it wait {0}?', formatDuration(waitLength(index.trace, selection.index)));
}

function endText({ trace, messages }: TraceIndex, { steps, end, block }: CauseChain, omitted: number): string {
  const last = steps.at(-1);
  const message = last?.kind === 'arrived' ? messages.receivedBy(last.event)[0] : undefined;
  const more = omitted > 0 && end !== 'limit' ? `${translateCount(omitted, 'earlier link', 'earlier links')}. ` : '';
  const level = !traceHas(trace, 'level full') ? ` ${t('What woke a task is recorded only at the full level.')}` : '';
  const detail =
    end === 'sender' ? unmatchedText(trace, message ?? -1) : displayName(trace.strings[trace.tasks.name[trace.slices.task[block]]] ?? '');
  return more + t(endTexts[end], detail || t('unknown')) + level;
}

function describeEffects(index: TraceIndex, selection: Selection, anchor: Anchor): Causes['effect'] {
  const effects = effectsOf(index, selection, anchor);
  const steps = effects.slice(0, maxEffects).map((step) => describeStep(index, step));
  if (steps.length > 0)
    return { steps, end: effects.length > maxEffects ? t('… at least {0} more', formatCount(effects.length - maxEffects)) : '' };
  if (anchor.step.kind === 'waited') return { steps, end: t('The task has not resumed.') };
  if (selection.kind === 'span') return { steps, end: t('Select one of its parts or messages to see their effects.') };
  const reason = selection.kind === 'message' && anchor.code === null ? unmatchedText(index.trace, selection.index) : '';
  return {
    steps,
    end:
      reason === '' ? t('In the recording, this caused no message and ran none of your code.') : t('No receive was recorded: {0}.', reason),
  };
}

const maxThreads = 256;

/** `total`: the number of events that no recorded message orders with the selection. */
function describeUnordered(trace: ClockIndex['trace'], total: number, order: readonly ThreadOrder[]): string {
  const events = translateCount(total, 'event', 'events');
  if (total === 0) return t('No event of another thread is concurrent with the selection.');
  if (hasUnseenSockets(trace)) return t('Its order relative to {0} is unknown, because the messages of an addon are not recorded.', events);
  return order.some(({ isUnknown }) => isUnknown)
    ? t('No recorded message determines its order relative to {0}. For some of them, an untraced peer may have determined it.', events)
    : t('It is concurrent with {0}: no recorded message fixes which comes first.', events);
}

/** Counts the events of each thread that are before an event, after it, or have no order with it. */
function describeOrder(clocks: ClockIndex, event: EventIndex): Pick<Causes, 'order' | 'orderSummary'> {
  const { trace } = clocks;
  const own = threadOfEvent(trace, event);
  const all = concurrentRanges(clocks, event);
  const rowOf = (index: number): ThreadOrder => {
    const range = all[index];
    const thread = trace.threads[index];
    const timeAt = (sequence: number): number => trace.events.timeNs.at(eventAt(thread, sequence));
    const [first, last] = [range.before + 1, thread.eventCount - range.after];
    const isUnknown =
      range.concurrent > 0 && (mayHaveLedTo(clocks, eventAt(thread, first), event) || mayHaveLedTo(clocks, event, eventAt(thread, last)));
    return {
      ...range,
      ...(isUnknown && { isUnknown }),
      ...lanesOfThreads(trace)[index],
      thread: threadName(trace, index),
      hue: hueOfThread(trace, index),
      isOwn: index === own,
      fromNs: range.before > 0 ? timeAt(range.before) : thread.startNs,
      toNs: range.after > 0 ? timeAt(thread.eventCount - range.after + 1) : thread.endNs || trace.header.durationNs,
    };
  };
  const ranked = [...all.keys()].sort((a, b) => Number(b === own) - Number(a === own) || all[b].concurrent - all[a].concurrent);
  const shown = new Set(ranked.slice(0, maxThreads));
  const total = all.reduce((sum, { concurrent }) => sum + concurrent, 0);
  const order = foldThreads(trace)
    .flat()
    .filter((thread) => shown.has(thread))
    .map(rowOf);
  const sentences = [
    describeUnordered(trace, total, order),
    total === 0 ? '' : t('Unlike a vector clock, this table counts every recorded event, such as each await.'),
    shown.size < all.length ? t('Threads not listed: {0}.', formatCount(all.length - shown.size)) : '',
    trace.header.ended === null ? t('Counted up to {0}.', formatInstant(trace.header.durationNs)) : '',
    caveatOf(trace),
  ];
  return {
    order,
    orderSummary: sentences.filter(Boolean).join(' '),
  };
}
