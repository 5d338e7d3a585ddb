// Changes of the members and of the leader. They take several steps, so the leader waits for their effect.

import { setTimeout as sleep } from 'node:timers/promises';
import { isMember, type RaftState } from './core/state.ts';
import type { Request } from './core/step.ts';
import type { FailureCode } from './errors.ts';
import type { Replica } from './replica.ts';

export type ClusterChange = Extract<Request, { readonly kind: 'addServer' | 'removeServer' | 'transferLeadership' }>;

type Outcome = { readonly kind: 'changed' } | { readonly kind: 'failed'; readonly code: FailureCode };

const pollMs = 20;

export async function changeCluster(replica: Replica, change: ClusterChange, timeoutMs = 5000): Promise<Outcome> {
  const { node } = replica;
  if (node.role.kind !== 'leader') return { kind: 'failed', code: 'noLeader' };
  const refusal = refuse(node, change);
  if (refusal !== null) return { kind: 'failed', code: refusal };
  replica.step(change);
  for (const endMs = performance.now() + timeoutMs; performance.now() < endMs; await sleep(pollMs)) {
    if (isDone(node, change)) return { kind: 'changed' };
    // The leader ignores a change of the members until the one before it is committed.
    if (change.kind !== 'transferLeadership') replica.step(change);
  }
  return { kind: 'failed', code: 'timeout' };
}

function refuse(node: RaftState, change: ClusterChange): FailureCode | null {
  const { members } = node.log.lastMembers;
  if (change.kind === 'transferLeadership') return isMember(node, change.to) ? null : 'unknownMember';
  if (!isMember(node, change.id)) return change.kind === 'addServer' ? null : 'unknownMember';
  if (change.kind === 'addServer') return members[change.id] === change.address ? null : 'knownMember';
  return Object.keys(members).length === 1 ? 'lastMember' : null;
}

function isDone(node: RaftState, change: ClusterChange): boolean {
  if (change.kind === 'transferLeadership') return node.leaderId === change.to;
  return node.log.lastMembers.index <= node.commitIndex && isMember(node, change.id) === (change.kind === 'addServer');
}

/** Makes the server the leader that has the most of the log, so that the cluster does not have to notice that this one is gone. */
export async function transferToSuccessor(replica: Replica): Promise<void> {
  const { node } = replica;
  const { role, options } = node;
  if (role.kind !== 'leader') return;
  const others = [...role.progress].filter(([id]) => isMember(node, id) && id !== options.id);
  const [successor] = others.sort(([, a], [, b]) => b.matchIndex - a.matchIndex);
  if (successor === undefined) return;
  await changeCluster(replica, { kind: 'transferLeadership', to: successor[0] }, options.electionTimeoutMs.max);
}
