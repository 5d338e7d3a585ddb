// Finds the numbers by which a simulation knows the messages of its nodes.

import { transportCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { byThread, observationsOf } from '../observations.ts';

/** A record takes 100 ns of virtual time, and one write can hold many messages. */
const maxDistanceNs = 20_000;
/** Their messages stay within a process, so the simulation does not number them. */
const unnumbered: ReadonlySet<number> = new Set([
  transportCode.messagePort,
  transportCode.worker,
  transportCode.broadcastChannel,
  transportCode.atomics,
  transportCode.webLock,
  transportCode.workerStdio,
  transportCode.workerMessage,
]);

/** `rows`: of messages in the trace, or −1. The result is 0 for a message without a number. O(messages log messages). */
export function numberSends(trace: Trace, rows: readonly number[]): Int32Array {
  const { messages, events } = trace;
  const sends = byThread(trace, observationsOf(trace, 'simulatedSend'));
  return Int32Array.from(rows, (row) => {
    const event = row < 0 ? -1 : messages.send[row];
    if (event < 0 || unnumbered.has(messages.transport[row])) return 0;
    const [own, sentNs] = [sends.get(threadOfEvent(trace, event)) ?? [], events.timeNs.at(event)];
    // The number is recorded right after its message.
    const found = own[countBefore(own.length, (at) => own[at].timeNs < sentNs)];
    return found !== undefined && found.timeNs - sentNs <= maxDistanceNs ? found.nth : 0;
  });
}
