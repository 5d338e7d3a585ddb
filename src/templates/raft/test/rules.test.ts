// The rules of Figure 2 of the paper, each on one server. Random schedules rarely reach the moments at which some of them matter.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Entry, Rpc } from '../src/core/messages.ts';
import type { Output, RaftState } from '../src/core/state.ts';
import { createNode, step } from '../src/core/step.ts';

const members = { a: '', b: '', c: '' };
const entry = (index: number, term: number): Entry => ({ index, term, kind: 'noop' });
const termsOf = ({ log }: RaftState) => log.entries(1).map(({ term }) => term);
const receive = (node: RaftState, from: string, term: number, rpc: Rpc): Output =>
  step(node, { kind: 'message', message: { from, to: 'a', term, ...rpc } }, 0);

const askForVote = { kind: 'requestVote', lastLogIndex: 2, lastLogTerm: 2, isPreVote: false, isTransfer: false } as const;
const yes = { kind: 'requestVoteReply', isPreVote: false, voteGranted: true } as const;
const append = { kind: 'appendEntries', prevLogIndex: 2, prevLogTerm: 2, entries: [], leaderCommit: 0, round: 0 } as const;
const acknowledge = (matchIndex: number): Rpc => ({ kind: 'appendEntriesReply', success: true, matchIndex, round: 0 });
const isGranted = ({ send, sendAfterWrite }: Output): boolean =>
  [...send, ...sendAfterWrite].some((message) => message.kind === 'requestVoteReply' && message.voteGranted);

/** Server a in term 2, with one entry of term 1 and one of term 2. */
function follower(votedFor: string | null = null): RaftState {
  const timing = { electionTimeoutMs: { min: 10, max: 20 }, heartbeatMs: 1, random: () => 0 };
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, members, state: '' };
  const saved = { currentTerm: 2, votedFor, snapshot, entries: [entry(1, 1), entry(2, 2)] };
  return createNode({ id: 'a', keptEntries: 10, maxMessageLength: 100, ...timing }, saved, 0);
}

/** In term 3, with its own vote. */
function candidate(): RaftState {
  const node = follower();
  receive(node, 'b', 2, { kind: 'timeoutNow' });
  receive(node, 'a', 3, yes);
  return node;
}

/** In term 3. Only its own disk has entry 3. */
function leader(): RaftState {
  const node = candidate();
  receive(node, 'b', 3, yes);
  receive(node, 'a', 3, acknowledge(3));
  return node;
}

/** What is written, who gets a message at once, and who gets one after the write. */
function orderOf({ write, send, sendAfterWrite }: Output): object {
  return { write: write.map(({ kind }) => kind), atOnce: send.map(({ to }) => to), after: sendAfterWrite.map(({ to }) => to) };
}

test('a server votes for one candidate in a term, also after a restart or a vote for itself', () => {
  const node = follower();
  const votes = ['b', 'c', 'b'].map((from) => isGranted(receive(node, from, 3, askForVote)));
  assert.deepEqual(votes, [true, false, true]);
  assert.equal(isGranted(receive(node, 'c', 4, askForVote)), true);
  assert.equal(isGranted(receive(follower('b'), 'c', 2, askForVote)), false);
  assert.equal(isGranted(receive(candidate(), 'c', 3, askForVote)), false);
});

test('a server votes only for a log that is at least as up to date as its own', () => {
  const votesFor = (lastLogIndex: number, lastLogTerm: number) =>
    isGranted(receive(follower(), 'b', 4, { ...askForVote, lastLogIndex, lastLogTerm }));
  assert.deepEqual([votesFor(9, 1), votesFor(1, 2), votesFor(2, 2), votesFor(1, 3)], [false, false, true, true]);
});

test('a candidate needs the yes of a majority in its own term', () => {
  const node = candidate();
  receive(node, 'b', 2, yes);
  receive(node, 'b', 3, { ...yes, isPreVote: true });
  receive(node, 'b', 3, { ...yes, voteGranted: false });
  assert.equal(node.role.kind, 'candidate');
  receive(node, 'c', 3, yes);
  assert.equal(node.role.kind, 'leader');
});

test('a request of an earlier term is refused', () => {
  for (const request of [askForVote, append]) {
    assert.deepEqual(receive(follower(), 'b', 1, request).send, [{ kind: 'staleTerm', from: 'a', to: 'b', term: 2 }]);
  }
});

test('a leader that hears of a newer term saves it and becomes a follower', () => {
  const node = leader();
  assert.deepEqual(receive(node, 'b', 4, { kind: 'staleTerm' }).write, [{ kind: 'vote', currentTerm: 4, votedFor: null }]);
  assert.equal(node.role.kind, 'follower');
});

test('a follower appends only after a matching entry, and removes entries only for a conflict', () => {
  const node = follower();
  receive(node, 'b', 3, { ...append, prevLogTerm: 3, entries: [entry(3, 3)] });
  receive(node, 'b', 3, { ...append, prevLogIndex: 0, prevLogTerm: 0, entries: [entry(1, 1)] });
  assert.deepEqual(termsOf(node), [1, 2]);
  receive(node, 'b', 3, { ...append, prevLogIndex: 1, prevLogTerm: 1, entries: [entry(2, 3)] });
  assert.deepEqual(termsOf(node), [1, 3]);
});

test('a follower commits only the entries that are known to match those of the leader', () => {
  const { apply } = receive(follower(), 'b', 3, { ...append, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 2 });
  assert.deepEqual(apply, [entry(1, 1)]);
});

test('a leader commits when a majority has acknowledged an entry of its term, in its term', () => {
  const node = leader();
  receive(node, 'b', 2, acknowledge(3));
  receive(node, 'b', 3, acknowledge(2));
  assert.equal(node.commitIndex, 0);
  receive(node, 'b', 3, acknowledge(3));
  assert.equal(node.commitIndex, 3);
});

test('a vote is saved before it is sent', () => {
  const output = receive(follower(), 'b', 2, askForVote);
  assert.deepEqual(output.write, [{ kind: 'vote', currentTerm: 2, votedFor: 'b' }]);
  assert.deepEqual(orderOf(output), { write: ['vote'], atOnce: [], after: ['b'] });
});

test('a candidate saves its vote before it counts it or asks for others', () => {
  assert.deepEqual(orderOf(receive(follower(), 'b', 2, { kind: 'timeoutNow' })), { write: ['vote'], atOnce: [], after: ['a', 'b', 'c'] });
});

test('entries are saved before a follower acknowledges them, and before a leader counts itself', () => {
  const output = receive(follower(), 'b', 2, { ...append, entries: [entry(3, 2)] });
  assert.deepEqual(orderOf(output), { write: ['entries'], atOnce: [], after: ['b'] });
  assert.deepEqual(orderOf(receive(candidate(), 'b', 3, yes)), { write: ['entries'], atOnce: ['b', 'c'], after: ['a'] });
});

test('a snapshot is saved before it is acknowledged, also if it arrives twice', () => {
  const node = follower();
  const snapshot = { lastIncludedIndex: 9, lastIncludedTerm: 2, members };
  const install: Rpc = { kind: 'installSnapshot', round: 0, ...snapshot, offset: 0, data: '{}', done: true };
  assert.deepEqual(orderOf(receive(node, 'b', 2, install)), { write: ['snapshot'], atOnce: [], after: ['b'] });
  assert.deepEqual(orderOf(receive(node, 'b', 2, install)), { write: [], atOnce: [], after: ['b'] });
});
