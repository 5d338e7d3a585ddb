// Atomic commit: a transaction takes effect on all nodes or on none, and each participant can refuse it.

import { nodesOf, survivorsOf } from '../nodes.ts';
import { type Node, notesOf, type Receive } from '../runtime/node.ts';
import { createTrial, type Law, type Run, type World } from '../trial.ts';

export type Outcome = 'commit' | 'abort';

const texts = {
  yes: 'votes yes',
  no: 'votes no',
  commit: 'commits',
  abort: 'aborts',
  blocked: 'is blocked',
  precommit: 'precommits',
  takeover: 'takes over as coordinator',
  compensation: 'compensates its step',
};
export type Note = { kind: keyof typeof texts };

const statuses: Partial<Record<Note['kind'], string>> = {
  precommit: 'precommitted',
  commit: 'committed',
  abort: 'aborted',
  blocked: 'blocked',
};

/** All other nodes are participants. */
export const coordinator = 0;

/** A participant calls `vote` to find out whether it can do its part. */
export type Commit<Message> = (node: Node<Message, Note>, vote: () => 'yes' | 'no') => Receive<Message>;

const nodesWith = (history: Run<Note>, ...kinds: Note['kind'][]) =>
  notesOf(history).flatMap(({ kind, node }) => (kinds.includes(kind) ? node : []));

/** Includes the nodes that crash after their decision. */
export function* allCommitOrAllAbort(history: Run<Note>) {
  const [committed, aborted] = [nodesWith(history, 'commit'), nodesWith(history, 'abort')];
  if (committed.length > 0 && aborted.length > 0) yield `P${committed[0]} commits, but P${aborted[0]} aborts`;
}

function* commitNeedsEveryVote(history: Run<Note>) {
  const firstCommit = history.findIndex((event) => event.kind === 'note' && event.note.kind === 'commit');
  if (firstCommit === -1) return;
  const agreed = [coordinator, ...nodesWith(history.slice(0, firstCommit), 'yes')];
  for (const id of nodesOf(history)) if (!agreed.includes(id)) yield `P${history[firstCommit].node} commits without a yes from P${id}`;
}

function* noSurvivorIsBlocked(history: Run<Note>) {
  const decided = nodesWith(history, 'commit', 'abort');
  for (const id of survivorsOf(history)) if (!decided.includes(id)) yield `P${id} never decides`;
}

/** Non-triviality: without this law, a protocol could always abort. It applies only to runs without faults. */
function* allCommitUnlessOneRefuses(history: Run<Note>) {
  if (nodesWith(history, 'no').length > 0) return;
  const committed = nodesWith(history, 'commit');
  for (const id of nodesOf(history))
    if (!committed.includes(id)) yield `P${id} does not commit, although nothing fails and no node votes no`;
}

/** The weaker guarantee of a saga: T1 … Tn, or T1 … Tk Ck … C1. */
export function* allCommitOrAreCompensated(history: Run<Note>) {
  const steps = nodesWith(history, 'commit').filter((id) => id !== coordinator);
  const undone = nodesWith(history, 'compensation');
  const isComplete = steps.join() === nodesOf(history).slice(1).join() && undone.length === 0;
  const isUndone = nodesWith(history, 'abort').includes(coordinator) && undone.join() === steps.toReversed().join();
  if (!isComplete && !isUndone) yield `the steps [${steps}] are committed, and [${undone}] are compensated`;
}

const atomicLaws: Law<Note>[] = [allCommitOrAllAbort, commitNeedsEveryVote, noSurvivorIsBlocked];

export function commitTrial<Message>(algorithm: Commit<Message>, world: World, refusers: readonly number[] = [], laws = atomicLaws) {
  const hasFaults = world.faults.length > 0 || Boolean(world.network.loss);
  return createTrial<Message, Note>(world, {
    laws: hasFaults ? laws : [...laws, allCommitUnlessOneRefuses],
    describe: ({ kind }) => texts[kind],
    statusAfter: ({ kind }) => statuses[kind],
    program: (node) =>
      algorithm(node, () => {
        const kind = refusers.includes(node.id) ? 'no' : 'yes';
        node.note({ kind });
        return kind;
      }),
  });
}
