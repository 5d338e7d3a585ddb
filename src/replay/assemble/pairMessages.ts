// Matches the messages and wake-ups between the threads of a run.

import { transportTraits } from '../../model/kinds/transports.ts';
import { visitMessages } from '../matching/matchMessages.ts';
import type { MatchedAccept, MatchedMessage, ThreadMessages } from '../matching/messageOperations.ts';
import { BufferIdentification, type BufferIdentities } from '../synchronization/identifyBuffers.ts';
import { visitWakes, type WakeVisitor, type WakingThread } from '../synchronization/wakeMessages.ts';
import type { RunMetadata } from './assembleMetadata.ts';

export interface PairedMessages {
  /** They order events, but are not messages. */
  readonly accepts: readonly MatchedAccept[];
  /** Like `TraceHeader.gaps`: a sentence if the clocks contradict the messages. */
  readonly gaps: readonly string[];
  readonly waitedBuffers: BufferIdentities | undefined;
}

/** Calls `visit` for each message other than a wake-up. For details and complexity, see {@link visitMessages} and {@link visitWakes}. */
export function pairMessages(
  metadata: RunMetadata,
  visit: (message: MatchedMessage, threads: readonly ThreadMessages[]) => void,
  visitWake?: WakeVisitor,
): PairedMessages {
  const threads = metadata.known.map(({ replay, header }, thread) =>
    replay.messages.finish({
      pid: header.pid,
      process: metadata.parts[thread].process,
      run: metadata.parts[thread].run,
      machine: metadata.parts[thread].machine,
      threadId: header.threadId,
      complete: metadata.parts[thread].complete,
      hasWatched: replay.levels.hasSpans,
      clockErrorNs: header.clockErrorNs,
      ...(replay.node.simulated !== '' && { stamps: replay.node.stamps }),
      endedNs: replay.state.nowNs,
      goneNs: metadata.parts[thread].goneNs,
      gaps: replay.gaps.list,
    }),
  );
  const isLoaded = isInExcerpt(metadata, threads);
  const waking = describeSharing(metadata, threads);
  const buffers = new BufferIdentification(waking);
  const accepts: MatchedAccept[] = [];
  let backwards = 0;
  const visitLoaded = (message: MatchedMessage): void => {
    if (!isLoaded(message)) return;
    visit(message, threads);
    if (isBackwards(message, threads)) backwards++;
    buffers.addMessage(message);
  };
  visitMessages(threads, visitLoaded, (accept) => accepts.push(accept));
  const waitedBuffers = visitWake && visitWakes(waking, buffers, visitWake);
  return { accepts, waitedBuffers, gaps: describeBackwards(backwards) };
}

/** A write to a socket is recorded before it starts, so only a wrong clock or a wrong match puts it after its read. */
function isBackwards(
  { transport, sendThread, sendRow, receiveThread, receiveRow }: MatchedMessage,
  threads: readonly ThreadMessages[],
): boolean {
  if (sendRow < 0 || receiveRow < 0 || sendThread === receiveThread) return false;
  const [from, to] = [threads[sendThread], threads[receiveThread]];
  const isEarly = to.operations.timeNs[receiveRow] + from.clockErrorNs + to.clockErrorNs < from.operations.timeNs[sendRow];
  return isEarly && transportTraits[transport].matching === 'tcpSockets';
}

function describeBackwards(count: number): readonly string[] {
  if (count === 0) return [];
  const subject = count === 1 ? '1 message was received before it was sent' : `${count} messages were received before they were sent`;
  return [`${subject}. The clocks of their processes disagree, so times between these can't be trusted.`];
}

/** Some threads have records before the start of an excerpt. The other side of their messages is not loaded. */
function isInExcerpt({ header: { excerpt } }: RunMetadata, threads: readonly ThreadMessages[]): (message: MatchedMessage) => boolean {
  if (excerpt === null) return () => true;
  const timeOf = (thread: number, row: number): number => (row < 0 ? 0 : threads[thread].operations.timeNs[row]);
  return ({ sendThread, sendRow, receiveThread, receiveRow }) =>
    Math.max(timeOf(sendThread, sendRow), timeOf(receiveThread, receiveRow)) >= excerpt.fromNs;
}

/** A main thread that was killed may have lost its last records. Workers write the records of wake-ups immediately. */
function describeSharing({ known, live }: RunMetadata, threads: readonly ThreadMessages[]): readonly WakingThread[] {
  return known.map(({ replay, header }, thread) => {
    const hasLost = (replay.ended?.lost ?? 0) > 0;
    const mayHaveLost = !live && !threads[thread].complete && header.threadId === 0;
    const unknownFromNs = hasLost ? 0 : mayHaveLost ? replay.state.nowNs : Number.POSITIVE_INFINITY;
    return { process: threads[thread].process, threadId: header.threadId, sharing: replay.sharing, unknownFromNs };
  });
}
