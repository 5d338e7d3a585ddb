// Leader election: all live nodes agree on the live node with the highest id.

import { survivorsOf } from '../nodes.ts';
import { type Node, notesOf, type Receive } from '../runtime/node.ts';
import { createTrial, type Run, type World } from '../trial.ts';

type Note = { kind: 'candidate' } | { kind: 'elected'; leader: number };

export type Election<Message> = (node: Node<Message, Note>) => { start(): void; receive: Receive<Message> };

function* allFollowHighestLiveNode(history: Run<Note>) {
  const survivors = survivorsOf(history);
  const highest = Math.max(...survivors);
  for (const id of survivors) {
    const lastStart = history.findLastIndex(({ kind, node }) => kind === 'start' && node === id);
    const results = notesOf(history.slice(lastStart)).filter((note) => note.kind === 'elected');
    const result = results.findLast(({ node }) => node === id);
    if (result?.leader !== highest) yield `P${id} follows ${result ? `P${result.leader}` : 'no leader'} instead of P${highest}`;
  }
}

/** `suspicions` stands in for a failure detector: it says when a node misses its leader. */
export function electionTrial<Message>(algorithm: Election<Message>, world: World, suspicions: readonly { id: number; atMs: number }[]) {
  return createTrial<Message, Note>(world, {
    laws: [allFollowHighestLiveNode],
    describe: (note) => (note.kind === 'candidate' ? 'calls an election' : `elects P${note.leader}`),
    statusAfter: (note, id) => (note.kind === 'candidate' ? 'candidate' : note.leader === id ? 'leader' : `follows P${note.leader}`),
    program(node) {
      const { start, receive } = algorithm(node);
      for (const { id, atMs } of suspicions) if (id === node.id && atMs >= node.nowMs()) node.after(atMs - node.nowMs(), start);
      return receive;
    },
  });
}
