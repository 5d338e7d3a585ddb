// Splits the time of an outgoing call into queued, sent and answered, and finds the call that has ended a wait.

import { taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { SliceIndex, SpanIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { maxBreakNs, pointOfThread } from '../blocks/blocks.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { directDependenciesOf } from '../path/directDependencies.ts';
import { minShare } from '../services/serviceWaits.ts';

/**
 *     the call   created    connect        written       header read        end
 *     its parts     │  queued  │  connecting  │     sent      │   answered   │
 */
export interface CallParts {
  readonly call: SpanIndex;
  /** In its agent or pool. Unless `isOpeningKnown`, this includes opening a connection. */
  readonly queuedNs: Nanoseconds;
  readonly connectingNs: Nanoseconds;
  readonly isOpeningKnown: boolean;
  /** At the server and in the network. */
  readonly sentNs: Nanoseconds;
  /** Until the body was read. */
  readonly answeredNs: Nanoseconds;
}

interface Progress {
  connectNs?: Nanoseconds;
  callSent?: Nanoseconds;
  callConnected?: Nanoseconds;
  callAnswered?: Nanoseconds;
}

const progressOf = oncePerTrace((trace) => {
  const byCall = new Map<SpanIndex, Progress>();
  for (const observation of observationsOf(trace, 'callSent', 'callConnected', 'callAnswered')) {
    const { kind, task, callNs, timeNs } = observation;
    const opened = observation.kind === 'callSent' && observation.connectNs > 0 && { connectNs: observation.connectNs };
    const call = callStartedAt(trace, trace.tasks.thread[task], callNs);
    if (call >= 0) byCall.set(call, { [kind]: timeNs, ...opened, ...byCall.get(call) });
  }
  return byCall;
});

/** By the block that has read the header or the end of a response: its call, or −1 if there were several. */
const callsByBlock = oncePerTrace((trace) => {
  const byBlock = new Map<SliceIndex, SpanIndex>();
  for (const [call, { callAnswered }] of progressOf(trace)) {
    for (const atNs of [callAnswered, trace.spans.endNs.at(call)]) {
      const block = blockAt(trace, trace.spans.thread[call], atNs ?? Number.NaN);
      if (block >= 0) byBlock.set(block, (byBlock.get(block) ?? call) === call ? call : -1);
    }
  }
  return byBlock;
});

/** By the task of a socket: the calls whose responses it has read, in the order of their starts. */
const callsBySocket = oncePerTrace((trace) => {
  const reads = [...callsByBlock(trace)].filter(([, call]) => call >= 0);
  reads.sort(([, a], [, b]) => trace.spans.startNs.at(a) - trace.spans.startNs.at(b));
  return Map.groupBy(reads, ([block]) => ioBehind(trace, trace.slices.task[block]));
});

const maxTicks = 16;

/** A stream passes on what it has read in a later tick. Returns the callback of I/O that has started the ticks; −1 if there is none. */
function ioBehind({ tasks }: Trace, task: TaskIndex): TaskIndex {
  let current = task;
  for (let ticks = 0; ticks < maxTicks && tasks.kind[current] === taskCode.tick; ticks++) current = tasks.parent[current];
  return tasks.kind[current] === taskCode.io ? current : -1;
}

/** The call whose response a socket was waiting for or reading at a time; −1 if there is none. O(log calls). */
export function callOnSocket(trace: Trace, socket: TaskIndex, atNs: Nanoseconds): SpanIndex {
  const { startNs, endNs } = trace.spans;
  const reads = callsBySocket(trace).get(socket) ?? [];
  const [, call = -1] = reads[countBefore(reads.length, (at) => startNs.at(reads[at][1]) <= atNs) - 1] ?? [];
  return call >= 0 && atNs <= endNs.at(call) ? call : -1;
}

function blockAt(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): SliceIndex {
  const block = Number.isNaN(atNs) ? -1 : (pointOfThread(trace, thread, atNs)?.block ?? -1);
  return block >= 0 && trace.slices.endNs.at(block) >= atNs ? block : -1;
}

/** Cut to a range of time. Null if the trace does not say when the call was sent, as at level `watch`. */
export function partsOfCall(trace: Trace, call: SpanIndex, fromNs: Nanoseconds, toNs: Nanoseconds): CallParts | null {
  const { connectNs = 0, callSent, callConnected, callAnswered = toNs } = progressOf(trace).get(call) ?? {};
  if (callSent === undefined) return null;
  const within = (atNs: Nanoseconds): Nanoseconds => Math.max(fromNs, Math.min(toNs, atNs));
  // A server can answer before the body of the request is complete.
  const [startNs, sentNs, headerNs] = [trace.spans.startNs.at(call), Math.min(callConnected ?? callSent, callAnswered), callAnswered].map(
    within,
  );
  const endNs = Math.max(headerNs, within(trace.spans.endNs.at(call) || toNs));
  // `node:http` begins to connect just before it reports the call.
  const isReused = callConnected === undefined && connectNs < trace.spans.startNs.at(call);
  const connectingNs = isReused ? 0 : Math.max(0, sentNs - Math.max(startNs, within(connectNs)));
  return {
    call,
    queuedNs: sentNs - startNs - connectingNs,
    connectingNs,
    isOpeningKnown: connectNs > 0,
    sentNs: headerNs - sentNs,
    answeredNs: endNs - headerNs,
  };
}

export function isCallMostlyQueued({ queuedNs, connectingNs, sentNs, answeredNs }: CallParts): boolean {
  return queuedNs > connectingNs + sentNs + answeredNs;
}

export type CallStage = 'queued' | 'sent' | 'answered';

const threadsWithStages = oncePerTrace(
  (trace) => new Set(observationsOf(trace, 'callSent', 'workStarted').map(({ task }) => trace.tasks.thread[task])),
);

/** How far an open call has got at a time. Null in traces that do not say when a call is sent. */
export function stageOfCall(
  trace: Trace,
  call: SpanIndex,
  atNs: Nanoseconds,
): { readonly stage: CallStage; readonly sinceNs: Nanoseconds } | null {
  const { callSent = Number.NaN, callAnswered = Number.NaN } = progressOf(trace).get(call) ?? {};
  if (callAnswered <= atNs) return { stage: 'answered', sinceNs: callAnswered };
  if (callSent <= atNs) return { stage: 'sent', sinceNs: callSent };
  return threadsWithStages(trace).has(trace.spans.thread[call]) ? { stage: 'queued', sinceNs: trace.spans.startNs.at(call) } : null;
}

export interface CallWait extends CallParts {
  readonly basis: Basis;
}

/** Null unless the causes of the wait lead to the response of one call, which explains at least half of it. O(hops). */
export function callOfWait(trace: Trace, wait: WaitIndex): CallWait | null {
  if (callsByBlock(trace).size === 0) return null;
  const [fromNs, toNs] = [trace.waits.startNs.at(wait), trace.waits.endNs.at(wait)];
  for (const [block, basis] of blocksBefore(trace, wait)) {
    const call = callsByBlock(trace).get(block);
    if (call === undefined) continue;
    const parts = call < 0 ? null : partsOfCall(trace, call, fromNs, toNs);
    return parts !== null && 2 * (parts.queuedNs + parts.connectingNs + parts.sentNs + parts.answeredNs) >= toNs - fromNs
      ? { ...parts, basis }
      : null;
  }
  return null;
}

const maxPresumedBlocks = 64;

/** The blocks of its thread that led to the end of a wait, the latest first. Recorded causes end where a stream calls back. */
function* blocksBefore(trace: Trace, wait: WaitIndex): Generator<readonly [SliceIndex, Basis], void> {
  const fromNs = trace.waits.startNs.at(wait);
  let block = -1;
  for (const hop of findWaitCauses(trace, wait)) {
    if (hop.kind === 'wait') continue;
    if (hop.timeNs < fromNs || hop.otherThread) break;
    block = blockAt(trace, threadOfEvent(trace, hop.event), hop.timeNs);
    yield [block, 'recorded'];
  }
  for (let count = 0; block >= 0 && count < maxPresumedBlocks; count++) {
    const latest = directDependenciesOf(trace, block).at(0);
    if (latest === undefined || latest.event >= 0 || latest.atNs < fromNs) return;
    if (latest.what !== 'ready' && trace.slices.startNs.at(block) - latest.atNs >= maxBreakNs) return;
    block = latest.block;
    yield [block, 'presumed'];
  }
}

/** `2.9 s opening a connection, 3 ms at the server`. Null if the server has taken nearly all of it, unless `isComplete`. */
export function describeParts(parts: CallParts, isComplete = false): TranslatableText | null {
  const { queuedNs, connectingNs, sentNs, answeredNs } = parts;
  const queued = parts.isOpeningKnown
    ? translatableText('{0} queued', { ns: queuedNs })
    : translatableText('{0} queued or connecting', { ns: queuedNs });
  const minNs = isComplete ? 1 : Math.max(1e6, (queuedNs + connectingNs + sentNs + answeredNs) * minShare);
  if (!isComplete && Math.max(queuedNs, connectingNs, answeredNs) < minNs) return null;
  return [
    ...(queuedNs >= minNs ? [queued] : []),
    ...(connectingNs >= minNs ? [translatableText('{0} opening a connection', { ns: connectingNs })] : []),
    ...(sentNs > 0 || isComplete ? [translatableText('{0} at the server', { ns: sentNs })] : []),
    ...(answeredNs >= minNs ? [translatableText('{0} for the body', { ns: answeredNs })] : []),
  ].reduce((a, b) => translatableText('{0}, {1}', a, b));
}

/** `GET example.com/users (2.9 s opening a connection, 3 ms at the server)` */
export function describeCallWait({ strings, spans }: Trace, parts: CallParts): TranslatableText {
  const [name, split] = [strings[spans.name[parts.call]], describeParts(parts)];
  return split === null ? translatableText('{0}', name) : translatableText('{0} ({1})', name, split);
}
