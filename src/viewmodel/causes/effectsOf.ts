// Lists what an item led to, with messages and spawns followed to the other thread.

import { blocksOf } from '../../analysis/blocks/blocks.ts';
import { findEffects } from '../../analysis/causes/findEffects.ts';
import { arrivalStep, type ChainStep, resumeStep } from '../../analysis/causes/step.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import type { EventIndex, SliceIndex } from '../../model/trace/indexes.ts';
import { firstSliceAfter } from '../../model/trace/taskHistory.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isListener } from '../../model/userCode.ts';
import { eventKinds, taskKinds } from '../../model/vocabulary.ts';
import type { Selection } from '../../protocol/selection.ts';
import { receivingTask } from '../swimLanes/callArrows.ts';
import type { Anchor } from './anchor.ts';

/** In the order in which they began. None of them leads back to the item. */
export function effectsOf(index: TraceIndex, selection: Selection, { step: own, code }: Anchor): readonly ChainStep[] {
  const { trace } = index;
  if (own.kind === 'event' && eventKinds[trace.events.kind[own.event]] === 'spawn') {
    const child = trace.threads.findIndex((thread) => trace.events.cause[eventAt(thread, 1)] === own.event);
    return Array.from(blocksOf(trace)[child]?.slice(0, 1) ?? [], (block) => resumeStep(trace, block));
  }
  if (code === null) return [];
  // One read can bring several messages, each of which has only the effects of its own listener.
  const listener = selection.kind === 'message' ? receivingTask(index, selection.index) : -1;
  if (isListener(trace, listener) && own.kind === 'arrived' && listener !== trace.events.task[own.event])
    return [resumeStep(trace, firstSliceAfter(trace, listener, -Infinity))];
  const isLater = (step: ChainStep): boolean => {
    if (step.kind === 'resumed' && own.kind === 'resumed') return step.slice > own.slice;
    // The next block can have the same time as the last event of this one.
    if (step.kind === 'resumed')
      return step.to.atNs > own.to.atNs || own.kind === 'arrived' || isLaterBlock(index, step.slice, code.start.block);
    return !('event' in step && 'event' in own) || step.event > own.event || (selection.kind === 'event' && isSend(index, step));
  };
  const effects = findEffects(trace, code).filter(isLater);
  const handler = own.kind === 'arrived' ? handlerSlice(trace, own.event, code.start.block, effects.length > 0) : -1;
  const others = effects.filter((step) => step.kind !== 'resumed' || step.slice !== handler).flatMap((step) => followSend(index, step));
  return handler < 0 ? others : [resumeStep(trace, handler), ...others];
}

/** The user's listener of a message. A callback of Node.js counts only if the message has no other effects; −1 otherwise. */
function handlerSlice(trace: Trace, receive: EventIndex, block: SliceIndex, hasEffects: boolean): SliceIndex {
  const task = trace.events.task[receive];
  if (isListener(trace, task)) return firstSliceAfter(trace, task, -Infinity);
  return !hasEffects && taskKinds[trace.tasks.kind[trace.slices.task[block]]] === 'io' ? block : -1;
}

function isLaterBlock({ trace }: TraceIndex, slice: SliceIndex, block: SliceIndex): boolean {
  return trace.slices.depth[slice] === 0 && slice > block;
}

function isSend({ messages }: TraceIndex, step: ChainStep): boolean {
  return step.kind === 'event' && messages.sentBy(step.event).length > 0;
}

/** Replaces a send with its receives, if it has any. */
function followSend({ trace, messages }: TraceIndex, step: ChainStep): readonly ChainStep[] {
  const sent = step.kind === 'event' ? messages.sentBy(step.event) : [];
  const receives = Array.from(sent, (message) => trace.messages.receive[message]).filter((receive) => receive >= 0);
  return receives.length === 0 ? [step] : receives.map((receive) => arrivalStep(trace, receive));
}
