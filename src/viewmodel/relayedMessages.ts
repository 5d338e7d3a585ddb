// Recognizes processes that talk to each other through their parent, because a forked process has only that one channel.
//
// A message to a child is relayed if a message of the same size from another child has led to it. The content is not recorded,
// and a message that the parent only passes on has no name in its source.

import { sendBehind } from '../analysis/attribution/remoteOwners.ts';
import { hasOwnName } from '../analysis/nodes/nameMessages.ts';
import { type PoolMessage, poolMessagesOf } from '../analysis/workload/pools.ts';
import type { Trace } from '../model/trace/trace.ts';

const minPeers = 3;

/** Whether most of what children get from their parent is relayed. A pool answers a result with a job of another size. O(messages). */
export function relaysMessages(trace: Trace): boolean {
  const { events } = trace;
  const { bytes } = trace.messages;
  const toChildren = poolMessagesOf(trace).filter(({ isJob }) => isJob);
  const fromChildren = poolMessagesOf(trace).filter(({ isJob, row }) => !isJob && bytes[row] > 0);
  const areMost = (messages: readonly PoolMessage[]): boolean => 2 * messages.length > toChildren.length;

  // Finding the causes takes longer, and most pools are ruled out without them.
  const sizes = new Set(fromChildren.map(({ row }) => bytes[row]));
  const candidates = toChildren.filter(({ row }) => sizes.has(bytes[row]));
  if (!areMost(candidates)) return false;

  const bySend = new Map(fromChildren.map((message) => [message.send, message]));
  const relayed = candidates.filter((message) => {
    const cause = bySend.get(sendBehind(trace, events.task[message.send], events.timeNs.at(message.send)));
    return cause !== undefined && passesOn(trace, cause, message);
  });
  return areMost(relayed) && new Set(relayed.map(({ worker }) => worker)).size >= minPeers;
}

function passesOn(trace: Trace, received: PoolMessage, sent: PoolMessage): boolean {
  const { bytes, name } = trace.messages;
  const isRenamed = hasOwnName(trace, sent.row) && name[sent.row] !== name[received.row];
  return sent.worker !== received.worker && bytes[sent.row] === bytes[received.row] && !isRenamed;
}
