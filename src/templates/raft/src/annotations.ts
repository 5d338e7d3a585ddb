// Tells Trace Concurrency what a server is doing. Without a tracer, nobody listens on this channel.

import { channel } from 'node:diagnostics_channel';
import type { Log } from './core/log.ts';
import type { ServerId } from './core/messages.ts';
import type { RaftState } from './core/state.ts';
import type { PeerMessage } from './requests.ts';

export const trace = channel('trace-concurrency');

export const nodeOf = (id: ServerId): string => `server ${id}`;

/** What the diagram shows of a server, and what invariants.ts checks. Publish it before the messages that it causes leave. */
export function stateOf({ role, currentTerm: term, commitIndex: commit, log }: RaftState): object {
  return { role: role.kind, term, commit, log: describeLog(log) };
}

/** `1×70 2×5` is 70 entries of term 1, then 5 of term 2. `?` stands for those in a snapshot, and those before the last four terms. */
function describeLog(log: Log): string {
  const runs: string[] = [];
  for (let end = log.lastIndex; end > 0;) {
    const term = runs.length < 4 ? log.termAt(end) : null;
    const start = term === null ? 1 : log.startOfTerm(end);
    runs.unshift(`${term ?? '?'}×${end - start + 1}`);
    end = start - 1;
  }
  return runs.join(' ') || 'empty';
}

/** Says more than the kind. A name that ends in `Reply` gets a dashed arrow. The tracer records only names that stand in the source. */
export function nameOf(message: PeerMessage): string {
  if (message.kind === 'requestVote' && message.isPreVote) return 'requestPreVote';
  if (message.kind === 'requestVoteReply' && message.isPreVote) return message.voteGranted ? 'preVoteYesReply' : 'preVoteNoReply';
  if (message.kind === 'requestVoteReply') return message.voteGranted ? 'voteYesReply' : 'voteNoReply';
  if (message.kind === 'appendEntries' && message.entries.length === 0) return 'heartbeat';
  return message.kind === 'appendEntriesReply' && !message.success ? 'mismatchReply' : message.kind;
}

/** The tracer names a message after its `type`, or else its `kind`. Servers ignore the type. */
export function withName(message: PeerMessage): object {
  const type = nameOf(message);
  return type === message.kind ? message : { type, ...message };
}

export function publishState(node: RaftState): void {
  if (trace.hasSubscribers) trace.publish({ node: nodeOf(node.options.id), state: stateOf(node), depth: 1 });
}

export function publishDropped(messages: readonly PeerMessage[]): void {
  if (!trace.hasSubscribers) return;
  for (const each of messages) trace.publish({ node: nodeOf(each.from), dropped: true, to: nodeOf(each.to), name: nameOf(each), depth: 1 });
}
