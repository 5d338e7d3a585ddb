// Answers which of two items happened first, and why.

import { pointOfEvent } from '../../analysis/blocks/blocks.ts';
import { type Connection, findConnection } from '../../analysis/causes/findConnection.ts';
import { eventStep, momentOfEvent } from '../../analysis/causes/step.ts';
import { happensBefore } from '../../analysis/clocks/clocks.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { findQueueRule, type QueueRule } from '../../analysis/steps/queueOrder.ts';
import { hasUnseenSockets } from '../../analysis/unseenSockets.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { PairOrder } from '../../protocol/causes.ts';
import type { Selection } from '../../protocol/selection.ts';
import { t, translatable, translateCount } from '../../text/translate.ts';
import type { OpenTrace } from '../openTrace.ts';
import { anchorOf } from './anchor.ts';
import { ownStep } from './causesOf.ts';
import { describeStep } from './describeStep.ts';
import { eventOfItem } from './eventOfItem.ts';
import { lanePoint } from './lanePoint.ts';
import { mayHaveLedTo } from './unknownOrder.ts';

const maxSteps = 30;

/** {0} is the earlier item. */
const explanations: Readonly<Record<Connection['kind'], string>> = {
  synchronous: translatable('The thread ran from {0} to {1} without returning to its event loop.'),
  causal: translatable('A chain of causes leads from {0} to {1}.'),
  scheduled: translatable(
    'No recorded chain of causes leads from {0} to {1}. Their order depends on which callback a thread ran first. Unless a queue or a timer fixes that, they may swap in another run.',
  ),
  undecided: translatable('No chain of causes from {0} to {1} was found, but the search was incomplete.'),
};

const queueRules: Readonly<Record<QueueRule, string>> = {
  sameQueue: translatable('The same code scheduled both, and {0} was queued first. That queue keeps its order.'),
  ticksFirst: translatable('Node.js runs all queued ticks before it turns to the microtasks, so the tick {0} comes before {1}.'),
  microtasksFirst: translatable(
    'Once Node.js runs microtasks, it runs all of them before the next tick, so the microtask {0} comes before {1}.',
  ),
  callbackFirst: translatable('{0} runs to its end before the ticks and microtasks that follow it, such as {1}.'),
  sameDelay: translatable('Timers with the same delay run in the order in which they were set, and the timer of {0} was set first.'),
  jobsFirst: translatable('Node.js runs all ticks and microtasks before the next callback of the event loop, so {0} comes before {1}.'),
  immediateAfterIo: translatable('After an I/O callback, the event loop runs the immediates before the timers.'),
};

/** Null if one of them has no event, such as a lane. */
export function orderOfPair({ index, clocks }: OpenTrace, a: Selection, b: Selection): PairOrder | null {
  const items = [itemOf(index, 'A', a), itemOf(index, 'B', b)].filter((item) => item !== null);
  if (items.length < 2) return null;
  if (happensBefore(clocks, items[1].event, items[0].event)) items.reverse();
  const [first, second] = items;
  const unconnected = { items, steps: null, omitted: 0 };
  if (first.event === second.event)
    return { ...unconnected, verdict: t('A and B are the same event'), explanation: t('Select another item.') };
  if (!happensBefore(clocks, first.event, second.event)) {
    if (hasUnseenSockets(index.trace))
      return {
        ...unconnected,
        verdict: t('No order is known'),
        explanation: t('No recorded message orders A and B, but the messages of an addon are not recorded.'),
      };
    if (mayHaveLedTo(clocks, first.event, second.event) || mayHaveLedTo(clocks, second.event, first.event))
      return {
        ...unconnected,
        verdict: t('Order unknown'),
        explanation: t('No recorded message orders A and B, but an untraced peer may have ordered them.'),
      };
    const explanation = t('A and B are concurrent: no recorded message orders them. In another run, they may swap.');
    return { ...unconnected, verdict: t('Neither happened before the other'), explanation };
  }
  const { kind, steps } = findConnection(clocks, first.event, second.event);
  const isCaused = kind === 'causal' || kind === 'synchronous';
  const rule = isCaused ? null : queueRuleOf(index.trace, first.event, second.event);
  if (rule !== null)
    return { ...unconnected, verdict: t('A queue runs {0} first', first.name), explanation: t(queueRules[rule], first.name, second.name) };
  return {
    items,
    verdict: isCaused ? causalVerdict(first.name, steps.length) : t('{0} ran first in this run', first.name),
    explanation: t(explanations[kind], first.name, second.name),
    steps: isCaused || steps.length > 0 ? steps.slice(0, maxSteps).map((step) => describeStep(index, step)) : null,
    omitted: Math.max(0, steps.length - maxSteps),
  };
}

/** Without all callbacks, it is unknown to which one a microtask belongs. */
function queueRuleOf(trace: Trace, first: EventIndex, second: EventIndex): QueueRule | null {
  const [from, to] = [first, second].map((event) => pointOfEvent(trace, event));
  const hasAllCallbacks = traceHas(trace, 'level full') && traceHas(trace, 'no gaps');
  return from && to && hasAllCallbacks ? findQueueRule(trace, from.block, to.block) : null;
}

function causalVerdict(name: string, steps: number): string {
  return steps === 0 ? t('{0} happened first', name) : t('{0} happened first, by {1}', name, translateCount(steps, 'link', 'links'));
}

function itemOf(index: TraceIndex, name: 'A' | 'B', selection: Selection): (PairOrder['items'][number] & { event: number }) | null {
  const { trace } = index;
  const anchor = anchorOf(index, selection);
  if (anchor === null) return null;
  const event = eventOfItem(index, selection);
  // A message is compared by its send.
  const step = ownStep(index, selection, selection.kind === 'message' ? { ...anchor, step: eventStep(trace, event) } : anchor);
  return { name, event, step, point: lanePoint(trace, momentOfEvent(trace, event)) };
}
