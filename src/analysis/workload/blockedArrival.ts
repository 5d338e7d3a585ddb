// Finds the stall of the event loop during which a request may have arrived. Its span begins only when its thread has read it.
//
//     event loop   ████████ pbkdf2Sync ████████ ▌read ▌handler
//     request          ↑ arrives, unrecorded     ├── its span ──┤

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { timeByState } from '../account/threadStates.ts';
import { exchangeOf } from '../activities/httpExchanges.ts';
import { busyTime } from '../blocks/blocks.ts';
import { spansByThread } from '../spansByThread.ts';

export const stallsOf: ReturnType<typeof spansByThread> = spansByThread('stall');

export interface BlockedArrival {
  readonly stall: SpanIndex;
  /** The earliest time within the stall at which it can have arrived: not before it was sent, or before its server listened. */
  readonly fromNs: Nanoseconds;
}

/** A thread that was free for longer after a stall has read what had arrived. The share refers to the length of the stall. */
const maxFree = { share: 0.1, ns: 100e6 };

/** Null if there is no such stall, or the span is no request. O(spans + messages) once per trace, then O(log slices). */
export function blockedArrivalOf(trace: Trace, request: SpanIndex): BlockedArrival | null {
  const stall = stallBeforeRequest(trace, request);
  if (stall < 0) return null;
  const send = trace.messages.send[exchangeOf(trace, request)?.request ?? -1] ?? -1;
  const sentNs = send < 0 ? 0 : trace.events.timeNs.at(send);
  const listenedNs = trace.threads[trace.spans.thread[request]].node?.listenedNs?.[0] ?? 0;
  const fromNs = Math.max(trace.spans.startNs.at(stall), sentNs, listenedNs);
  return fromNs < trace.spans.endNs.at(stall) ? { stall, fromNs } : null;
}

function stallBeforeRequest(trace: Trace, request: SpanIndex): SpanIndex {
  const { kind, thread, startNs, endNs } = trace.spans;
  if (kind[request] !== spanCode.request) return -1;
  const readNs = startNs.at(request);
  const stalls = stallsOf(trace)[thread[request]];
  const started = countBefore(stalls.length, (at) => startNs.at(stalls[at]) < readNs);
  // The handler of the request can be a part of the last one.
  const stall = stalls.slice(Math.max(0, started - 2), started).findLast((each) => endNs.at(each) <= readNs);
  if (stall === undefined) return -1;

  const stallNs = endNs.at(stall) - startNs.at(stall);
  const sinceNs = readNs - endNs.at(stall);
  if (sinceNs > stallNs) return -1;
  const freeNs = sinceNs - busyTime(trace, thread[request], endNs.at(stall), readNs);
  if (freeNs > stallNs * maxFree.share) return -1;
  // On a busy machine, a thread can look free while it waits for a CPU.
  const isIdle = freeNs > maxFree.ns && freeNs - timeByState(trace, thread[request], endNs.at(stall), readNs).cpuWait > maxFree.ns;
  return isIdle ? -1 : stall;
}
