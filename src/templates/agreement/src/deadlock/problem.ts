// Deadlock detection: find a cycle in a wait-for graph of which each node knows only its own edges.

import { type Node, notesOf, type Receive } from '../runtime/node.ts';
import { createTrial, type Run, type World } from '../trial.ts';

type Note = { kind: 'waits'; holder: number } | { kind: 'suspicion' | 'deadlock' };

export type Detector<Message> = (node: Node<Message, Note>, waitsFor: readonly number[]) => { start(): void; receive: Receive<Message> };

function* probeReturnsExactlyOnCycles(history: Run<Note>) {
  const notes = notesOf(history);
  const holdersOf = (id: number) => notes.flatMap((note) => (note.kind === 'waits' && note.node === id ? note.holder : []));
  for (const { node: initiator } of notes.filter(({ kind }) => kind === 'suspicion')) {
    const reachable = new Set(holdersOf(initiator));
    for (const id of reachable) for (const holder of holdersOf(id)) reachable.add(holder);
    const hasReported = notes.some(({ kind, node }) => kind === 'deadlock' && node === initiator);
    if (hasReported && !reachable.has(initiator)) yield `P${initiator} reports a deadlock, but is not on a cycle`;
    if (!hasReported && reachable.has(initiator)) yield `P${initiator} is on a cycle, but does not report it`;
  }
}

function describe(note: Note): string {
  if (note.kind === 'waits') return `waits for P${note.holder}`;
  return note.kind === 'suspicion' ? 'suspects a deadlock' : 'detects a deadlock';
}

/** `graph[i]` lists the nodes for which node i waits. It does not change during the trial. */
export function deadlockTrial<Message>(algorithm: Detector<Message>, world: World, graph: number[][], initiators: number[]) {
  return createTrial<Message, Note>(world, {
    laws: [probeReturnsExactlyOnCycles],
    describe,
    statusAfter: ({ kind }) => (kind === 'deadlock' ? 'deadlocked' : 'waiting'),
    program(node) {
      const { start, receive } = algorithm(node, graph[node.id]);
      function suspect(): void {
        node.note({ kind: 'suspicion' });
        start();
      }
      for (const holder of graph[node.id]) node.note({ kind: 'waits', holder });
      if (initiators.includes(node.id)) node.after(10 + 10 * node.id, suspect);
      return receive;
    },
  });
}
