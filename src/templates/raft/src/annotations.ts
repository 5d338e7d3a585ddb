// Tells Trace Concurrency what a server is doing. Without a tracer, nobody listens on this channel.

import { channel } from 'node:diagnostics_channel';
import type { ServerId } from './core/messages.ts';
import type { RaftState } from './core/state.ts';

export const trace = channel('trace-concurrency');

export const nodeOf = (id: ServerId): string => `server ${id}`;

export function publishState({ options, role, currentTerm: term, votedFor, commitIndex: commit, log }: RaftState): void {
  if (!trace.hasSubscribers) return;
  trace.publish({ node: nodeOf(options.id), state: { role: role.kind, term, votedFor, last: log.lastIndex, commit } });
}
