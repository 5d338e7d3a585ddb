// Finds the stall of the event loop during which a request may have arrived. Its span begins only when its thread has read it.
//
//     event loop   ████████ pbkdf2Sync ████████ ▌read ▌handler
//     request          ↑ arrives, unrecorded     ├── its span ──┤

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { busyTime } from '../blocks/blocks.ts';
import { spansByThread } from '../spansByThread.ts';

export const stallsOf: ReturnType<typeof spansByThread> = spansByThread('stall');

/** Of the length of a stall. A thread that was free for longer after it has read what had arrived, even on a busy machine. */
const maxFreeShare = 0.1;

/** −1 if there is none, or the span is no request. O(spans) once per trace, then O(log slices). */
export function stallBeforeRequest(trace: Trace, request: SpanIndex): SpanIndex {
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
  return freeNs <= stallNs * maxFreeShare ? stall : -1;
}
