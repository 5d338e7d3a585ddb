// Divides the time in which a call does not run: it waits for something, and then it is ready while its thread can't run it.

import { functionCodes, reasonCode, spanCode } from '../../model/codes.ts';
import type { SliceIndex, SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { endedAt, threadOf, unreadFrom } from '../attribution/commandFacts.ts';
import { arrivalsIn } from '../blocks/arrivals.ts';
import { blockAfter, blockOf, pointOfEvent, pointOfThread, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import { dueTimeOf, unpolledFrom } from '../blocks/busyTurns.ts';
import { detailOf } from '../coverage.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { timeUntilEnd } from '../time/selfTime.ts';
import { atomicsTime } from './atomicsTime.ts';

const maxSkippedBlocks = 64;
const minStallNs = 10e6;
/** A callback that is due follows the previous one without a break. */
const maxTurnBreakNs = 2e6;

/**
 * From when only its thread has kept a block from starting: since its timer was due, or since the thread could no longer look for a result.
 * At least `sinceNs`, and infinite if the thread has not delayed the block.
 */
export function heldFrom(trace: Trace, block: SliceIndex, sinceNs: Nanoseconds): Nanoseconds {
  // The caller of `Atomics.wait` holds the thread itself.
  const sleeps = atomicsTime(trace, threadOfSlice(trace, block), 0, Infinity) > 0;
  if (sleeps && trace.waits.reason[waitBefore(trace, block)] === reasonCode['Atomics.wait']) return Number.POSITIVE_INFINITY;
  const heldNs =
    dueTimeOf(trace, block) ??
    Math.min(busyBefore(trace, block, sinceNs), sleeps ? sleepBefore(trace, block, sinceNs) : Infinity, unreadBefore(trace, block));
  return Math.max(sinceNs, heldNs);
}

/**
 * From when the task of a wait was ready; NaN if unknown. A result that only the event loop had to pass on counts as there. At level `watch`,
 * it is unknown what a task has waited for.
 */
export function readyFrom(trace: Trace, wait: WaitIndex): Nanoseconds {
  const { waits, events, tasks, slices } = trace;
  const recordedNs = waits.readyNs.at(wait);
  if (waits.awaited[wait] >= 0) return recordedNs;
  // The event loop takes no part in the end of a sleep.
  if (waits.reason[wait] === reasonCode['Atomics.wait']) return recordedNs;
  const startNs = waits.startNs.at(wait);
  const endNs = waits.endNs.at(wait);
  if (Number.isNaN(endNs) || recordedNs <= startNs) return recordedNs;
  const block = detailOf(trace, tasks.thread[waits.task[wait]], startNs, endNs) === 'full' ? callbackBehind(trace, wait) : -1;
  if (block < 0) return recordedNs;
  const calledNs = slices.startNs.at(block);
  // If the callback has taken longer than its delay, the task has waited for the code of the callback.
  const latestNs = calledNs - (endNs - calledNs);
  const heldNs = heldFrom(trace, block, startNs);
  if (heldNs >= latestNs) return recordedNs;
  const arrival = arrivalsIn(trace, block)[0];
  const sentNs = arrival === undefined ? 0 : events.timeNs.at(events.cause[arrival]) || 0;
  const readyNs = Math.max(heldNs, sentNs);
  return readyNs < latestNs ? readyNs : recordedNs;
}

/** How long the task of a wait was ready before it ran, without the stops of its process; 0 if unknown. */
export function readyLength(trace: Trace, wait: WaitIndex, readyNs: Nanoseconds = readyFrom(trace, wait)): Nanoseconds {
  if (Number.isNaN(readyNs)) return 0;
  const { spans, waits, tasks } = trace;
  let ns = timeUntilEnd(trace, wait, readyNs);
  for (const stop of stopsOf(trace)[tasks.thread[waits.task[wait]]])
    ns -= Math.max(0, Math.min(spans.endNs.at(stop), waits.endNs.at(wait) || Infinity) - Math.max(spans.startNs.at(stop), readyNs));
  return Math.max(0, ns);
}

/** By thread. */
const stopsOf = oncePerTrace(({ spans, threads }) => {
  const stops = threads.map((): SpanIndex[] => []);
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.stopped) stops[spans.thread[span]].push(span);
  return stops;
});

/** The block with which the event loop has ended a wait, directly or through promises; −1 if other code has. */
function callbackBehind(trace: Trace, wait: WaitIndex): SliceIndex {
  const { waits, slices, tasks } = trace;
  let block = blockAfter(trace, wait);
  if (block < 0) return -1;
  for (let hops = 0; hops < maxSkippedBlocks; hops++) {
    const waker = pointOfEvent(trace, waits.wokenBy[hops === 0 ? wait : waitBefore(trace, block)] ?? -1);
    if (waker === null || threadOfSlice(trace, waker.block) !== threadOfSlice(trace, block)) return block;
    if (functionCodes.has(tasks.kind[slices.task[waker.block]]) || waker.block >= block) break;
    block = waker.block;
  }
  return -1;
}

/**
 * From when the thread was too busy to take up the result of a block; infinite if it was not. If its turn has no record, that is presumed to
 * be the start of a long block that it followed without a break.
 */
export function busyBefore(trace: Trace, block: SliceIndex, sinceNs: Nanoseconds): Nanoseconds {
  const { startNs, endNs } = trace.slices;
  const recordedNs = unpolledFrom(trace, block);
  // The first turn of a closer look knows nothing about the time before it.
  if (recordedNs !== undefined && detailOf(trace, threadOfSlice(trace, block), sinceNs, recordedNs) === 'full') return recordedNs;
  const stall = heldBy(trace, block, sinceNs, (other) => endNs.at(other) - startNs.at(other));
  return Math.min(recordedNs ?? Infinity, stall < 0 ? Infinity : startNs.at(stall));
}

/** The start of a long `Atomics.wait` that a callback followed without a break. Infinite if there is none. */
function sleepBefore(trace: Trace, callback: SliceIndex, sinceNs: Nanoseconds): Nanoseconds {
  const { reason, startNs, endNs } = trace.waits;
  const sleptNs = (block: SliceIndex): Nanoseconds => {
    const wait = waitBefore(trace, block);
    return reason[wait] === reasonCode['Atomics.wait'] ? endNs.at(wait) - startNs.at(wait) : 0;
  };
  const block = heldBy(trace, callback, sinceNs, sleptNs);
  return block < 0 ? Number.POSITIVE_INFINITY : startNs.at(waitBefore(trace, block));
}

/** The last block right before a callback that has held the thread for long; −1 if there is none. */
function heldBy(trace: Trace, callback: SliceIndex, sinceNs: Nanoseconds, heldNs: (block: SliceIndex) => Nanoseconds): SliceIndex {
  const { startNs, endNs } = trace.slices;
  for (let offset = 1; offset <= maxSkippedBlocks; offset++) {
    const block = blockOf(trace, callback, -offset);
    if (block < 0 || endNs.at(block) <= sinceNs) break;
    const ns = heldNs(block);
    if (startNs.at(callback) - endNs.at(block) > Math.max(maxTurnBreakNs, ns / 100)) break;
    if (ns >= minStallNs) return block;
  }
  return -1;
}

/** By block: from when its thread was too busy to read the answers in it. Only for a long time. */
const unreadByBlock = oncePerTrace((trace) => {
  const found = new Map<SliceIndex, Nanoseconds>();
  for (const command of trace.commands ?? []) {
    const [fromNs, endNs] = [unreadFrom(trace, command), endedAt(trace, command)];
    const block = fromNs < endNs ? pointOfThread(trace, threadOf(trace, command), endNs)?.block : undefined;
    if (block !== undefined) found.set(block, fromNs);
  }
  return found;
});

/**
 * From when the thread was too busy to read the answer that a block has read or, at level `watch`, that has ended the wait before it.
 * Infinite unless that took long.
 */
export function unreadBefore(trace: Trace, block: SliceIndex, wait?: WaitIndex): Nanoseconds {
  if (trace.commands === undefined) return Number.POSITIVE_INFINITY;
  const last = callsOf(trace)
    .byWait.get(wait ?? waitBefore(trace, block))
    ?.at(-1);
  const isUnread = last !== undefined && unreadFrom(trace, last) < endedAt(trace, last);
  return unreadByBlock(trace).get(block) ?? (isUnread ? unreadFrom(trace, last) : Number.POSITIVE_INFINITY);
}
