// Words a step of a chain of causes, and chooses the item that it selects.

import { timeInLibuvQueue } from '../../analysis/account/queuedTime.ts';
import { offCpuParts, timeByState } from '../../analysis/account/threadStates.ts';
import { isAccept } from '../../analysis/blocks/arrivals.ts';
import { waitBefore } from '../../analysis/blocks/blocks.ts';
import { reasonOfBackOff } from '../../analysis/calls/retries.ts';
import type { ChainStep, Moment } from '../../analysis/causes/step.ts';
import { minStepNs } from '../../analysis/causes/stepCollector.ts';
import { hasOwnName } from '../../analysis/nodes/nameMessages.ts';
import { peerName } from '../../analysis/peerNames.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import { hueOfThread } from '../../layout/hue.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { transportCode } from '../../model/codes.ts';
import { messageBases } from '../../model/kinds/linkKinds.ts';
import { resourceKinds } from '../../model/kinds/resourceKinds.ts';
import type { EventIndex, SliceIndex } from '../../model/trace/indexes.ts';
import { eventKinds, taskCodesOf, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import type { CauseStep } from '../../protocol/causes.ts';
import { withOffCpu } from '../../text/describeOffCpu.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { describeDelay } from '../busyText.ts';
import { sourceOfEvent, sourceOrTask } from '../detail/description.ts';
import { eventPhrases } from '../detail/history.ts';
import { receivedMessage } from '../detail/messageLabel.ts';
import { waitTargetPhrases } from '../detail/waitTarget.ts';
import { eventKindLabel } from '../kindLabels.ts';
import { messageTitle, plainText, taskName } from '../labels.ts';
import { lanePoint } from './lanePoint.ts';

const functionCodes = taskCodesOf('function');

type Wording = Pick<CauseStep, 'text' | 'source' | 'select'>;

export function describeStep(index: TraceIndex, step: ChainStep): CauseStep {
  const { trace } = index;
  const { from, to } = step;
  const wording = wordingOf(index, step);
  const text = step.count === undefined ? wording.text : `${wording.text} ×${formatCount(step.count)}`;
  const isInstant = to.atNs <= from.atNs;
  const time = isInstant ? t('at {0}', formatInstant(to.atNs)) : formatDuration(unheldTime(trace, to.thread, from.atNs, to.atNs));
  return {
    ...wording,
    text,
    time,
    label: isInstant ? '' : `${text} · ${time}`,
    thread: threadName(trace, to.thread),
    hue: hueOfThread(trace, to.thread),
    from: lanePoint(trace, from),
    to: lanePoint(trace, to),
  };
}

function wordingOf(index: TraceIndex, step: ChainStep): Wording {
  const { slices, waits } = index.trace;
  const taskOf = (slice: SliceIndex): string => taskName(index, slices.task[slice]);
  switch (step.kind) {
    case 'event':
      return wordEvent(index, step.event);
    case 'arrived':
      return wordArrival(index, step.event, step);
    case 'ran':
      return wordSlice(index, step.slice, runText(index, step.slice, step));
    case 'resumed':
      return wordSlice(index, step.slice, resumeText(index, step.slice));
    case 'woke':
      return wordSlice(index, step.slice, t('{0} woke {1}', taskOf(step.slice), taskName(index, waits.task[step.wait])));
    case 'waited':
    case 'ready': {
      const source = sourceOrTask(index.trace, waits.source[step.outer], waits.task[step.outer]);
      return { text: waitText(index, step), source, select: { kind: 'wait', index: step.isWhole ? step.outer : step.wait } };
    }
    default:
      return assertUnreachable(step);
  }
}

function runText(index: TraceIndex, slice: SliceIndex, { from, to }: ChainStep): string {
  const times = timeByState(index.trace, to.thread, from.atNs, to.atNs);
  const { cpuWait, stopped, tracer } = times;
  const [name, ns] = [codeName(index, slice), unheldTime(index.trace, to.thread, from.atNs, to.atNs)];
  // The time of a debugger is no part of the step.
  if (stopped - (to.atNs - from.atNs - ns) > ns / 2) return t('{0} was delayed because its process was suspended', name);
  if (tracer > (ns - cpuWait) / 2) return t('{0} was delayed by the tracer itself', name);
  return withOffCpu(t('{0} ran', name), { ns, ...offCpuParts(times) });
}

function resumeText(index: TraceIndex, slice: SliceIndex): string {
  const { slices, tasks } = index.trace;
  const name = codeName(index, slice);
  const kind = tasks.kind[slices.task[slice]];
  if (taskKinds[kind] === 'timer' || taskKinds[kind] === 'interval') return t('{0} fired', name);
  return slices.previous[slice] >= 0 && functionCodes.has(kind) ? t('{0} resumed', name) : t('{0} started', name);
}

/** Code without a source location has no name that users know, so it is named with its thread. */
function codeName(index: TraceIndex, slice: SliceIndex): string {
  const { tasks, slices, strings } = index.trace;
  const task = slices.task[slice];
  if (tasks.source[task] !== 0) return taskName(index, task);
  const name = displayName(strings[tasks.name[task]]) || taskName(index, task);
  const isResource = taskKinds[tasks.kind[task]] === 'io' && resourceKinds[tasks.resource[task]] !== 'unknown';
  return t('{0} in {1}', isResource ? t('{0} callback', name) : name, threadName(index.trace, tasks.thread[task]));
}

function wordEvent(index: TraceIndex, event: EventIndex): Wording {
  const { trace, messages } = index;
  const message = messages.sentBy(event)[0] ?? receivedMessage(index, event);
  const isMark = eventKinds[trace.events.kind[event]] === 'mark';
  return {
    text: isMark ? `${eventKindLabel(trace, event)}: ${trace.strings[trace.events.name[event]]}` : plainText(eventPhrases(index, event)),
    source: sourceOfEvent(trace, event),
    select: message < 0 ? { kind: 'event', index: event } : { kind: 'message', index: message },
  };
}

function wordArrival(index: TraceIndex, event: EventIndex, { from, to }: ChainStep): Wording {
  const { trace } = index;
  const kind = eventKinds[trace.events.kind[event]];
  const cause = trace.events.cause[event];
  if (kind === 'start' && cause >= 0) return { ...wordEvent(index, cause), text: t('{0} started up', threadName(trace, to.thread)) };
  const own = { ...wordEvent(index, event), source: sourceOfEvent(trace, cause) };
  if (kind === 'join') return { ...own, text: t('{0} exited', threadName(trace, from.thread)) };
  if (isAccept(trace, event))
    return { ...own, text: t('connection from {0} to {1}', threadName(trace, from.thread), receiverText(index, from.atNs, to)) };
  if (own.select.kind !== 'message') return own;
  // A job waits in its queue, whatever its worker's thread does.
  const isQueued = trace.messages.transport[own.select.index] === transportCode.broker;
  const receiver = cause < 0 || isQueued ? threadName(trace, to.thread) : receiverText(index, from.atNs, to);
  if (messageBases[trace.messages.basis[own.select.index]] === 'key') {
    const peer = peerName(trace, trace.messages.peer[own.select.index]);
    return { ...own, text: t('{0} reached {1} through {2}, linked by its key', messageTitle(trace, own.select.index), receiver, peer) };
  }
  const title = messageTitle(trace, own.select.index);
  if (cause < 0 || trace.messages.route[own.select.index] !== 0) return { ...own, text: t('{0} reached {1}', title, receiver) };
  if (hasOwnName(trace, own.select.index)) return { ...own, text: t('the message {0} reached {1}', title, receiver) };
  return { ...own, text: t('message from {0} to {1}', threadName(trace, from.thread), receiver) };
}

/** Explains the delay of a slow message. */
function receiverText(index: TraceIndex, sentNs: number, { thread, atNs }: Moment): string {
  const name = threadName(index.trace, thread);
  if (atNs - sentNs < minStepNs) return name;
  if (sentNs < index.trace.threads[thread].startNs) return t('{0}, which was still starting', name);
  const delay = describeDelay(index.trace, thread, sentNs, atNs);
  return delay === null ? name : t('{0}, which {1}', name, delay);
}

function wordSlice({ trace }: TraceIndex, slice: SliceIndex, text: string): Wording {
  const source = sourceOrTask(trace, trace.waits.source[waitBefore(trace, slice)] ?? 0, trace.slices.task[slice]);
  return { text, source, select: { kind: 'slice', index: slice } };
}

function waitText(index: TraceIndex, { kind, wait, outer, from, to }: ChainStep & { kind: 'waited' | 'ready' }): string {
  const { waits, tasks, strings } = index.trace;
  const name = taskName(index, waits.task[outer]);
  const task = waits.task[wait];
  if (kind === 'ready') {
    const delay = describeDelay(index.trace, to.thread, from.atNs, to.atNs);
    return delay === null ? t('{0} waited for its thread', name) : t('{0} waited for its thread, which {1}', name, delay);
  }
  const reason = reasonOfBackOff(index.trace, task);
  if (reason !== null) return t('{0} backed off after {1}', name, translateText(reason));
  const isCallback = outer !== wait && ['start', 'next'].includes(waitReasons[waits.reason[wait]]);
  if (isCallback && taskKinds[tasks.kind[task]] === 'timer') return t('{0} waited for a timer', name);
  const isNamed = isCallback && timeInLibuvQueue(index.trace, wait) === 0;
  const target = isNamed ? t('for {0}', displayName(strings[tasks.name[task]])) : plainText(waitTargetPhrases(index, wait));
  return Number.isNaN(waits.endNs.at(wait)) ? t('{0} is waiting {1}', name, target) : t('{0} {1} {2}', name, t('waited'), target);
}
