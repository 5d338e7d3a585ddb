// Finds the messages that a loader or another package exchanges for itself, with threads that have loaded no file of the user.
//
//     index.ts ──transform──▶ worker of esbuild ──pipe──▶ esbuild, which is not traced
//
// A worker that also talks to others is a node, although all its code is in packages.

import { transportCode } from '../../model/codes.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';

/** The function says whether a message is one of them. O(messages). */
export function findToolMessages(trace: Trace): (row: MessageIndex) => boolean {
  const { threads, messages } = trace;
  const threadOf = (event: EventIndex): ThreadIndex => (event < 0 ? -1 : threadOfEvent(trace, event));
  const endsOf = (row: MessageIndex): readonly ThreadIndex[] => [threadOf(messages.send[row]), threadOf(messages.receive[row])];
  const tools = new Set([...threads.keys()].filter((thread) => isWorkerOfPackage(trace, thread)));
  if (tools.size === 0) return () => false;

  for (let row = 0; row < messages.count; row++) {
    const [from, to] = endsOf(row);
    const isWithPeer = from >= 0 && to >= 0 && threads[from].creator !== to && threads[to].creator !== from;
    // tsx reports each file that it has loaded over a socket path.
    const isOnNetwork = messages.sendSocket[row] !== 0 || messages.receiveSocket[row] !== 0;
    if (isOnNetwork || (isWithPeer && messages.transport[row] !== transportCode.unix)) for (const end of [from, to]) tools.delete(end);
  }
  return (row) => endsOf(row).some((end) => tools.has(end));
}

/** In a run without any file of the user, the packages are the program. */
function isWorkerOfPackage({ threads, header }: Trace, thread: ThreadIndex): boolean {
  const { threadId, hasOnlyPackages, node } = threads[thread];
  return threadId !== 0 && hasOnlyPackages === true && !header.isUninstrumented && !node?.name;
}
