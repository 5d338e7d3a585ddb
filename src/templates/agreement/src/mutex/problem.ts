// Mutual exclusion: one node at a time is in its critical section, and every node gets its turn.

import { type Node, notesOf, type Receive } from '../runtime/node.ts';
import { createTrial, type Run, type World } from '../trial.ts';

type Note = { kind: 'wants to enter' | 'enters' | 'leaves' };

/** After `request`, the algorithm calls `enter` once. The node calls `release` before its next request. */
export type Mutex<Message> = (
  node: Node<Message, never>,
  enter: () => void,
) => { request(): void; release(): void; receive: Receive<Message> };

/** For each node, the times of its requests. A request is postponed until the previous one of its node has been served. */
export type Demand = readonly (readonly number[])[];

const sectionMs = 8;

function* sectionsNeverOverlap(history: Run<Note>) {
  let inside: number | undefined;
  for (const { kind, node, atMs } of notesOf(history)) {
    if (kind === 'leaves') inside = undefined;
    if (kind !== 'enters') continue;
    if (inside !== undefined) yield `P${node} enters at ${atMs.toFixed()} ms while P${inside} is inside`;
    inside = node;
  }
}

function* everyRequestIsServed(history: Run<Note>) {
  const waiting = new Set<number>();
  for (const { kind, node } of notesOf(history)) {
    if (kind === 'wants to enter') waiting.add(node);
    if (kind === 'enters' && !waiting.delete(node)) yield `P${node} enters without a request`;
  }
  for (const node of waiting) yield `P${node} waits forever`;
}

export function mutexTrial<Message>(algorithm: Mutex<Message>, world: World, demand: Demand) {
  function program(node: Node<Message, Note>): Receive<Message> {
    const timesMs = [...(demand[node.id] ?? [])];
    const mutex = algorithm(node, () => {
      node.note({ kind: 'enters' });
      node.after(sectionMs, leave);
    });
    function leave(): void {
      node.note({ kind: 'leaves' });
      mutex.release();
      planRequest();
    }
    function planRequest(): void {
      if (timesMs.length === 0) return;
      node.after(timesMs.shift()! - node.nowMs(), () => {
        node.note({ kind: 'wants to enter' });
        mutex.request();
      });
    }
    planRequest();
    return mutex.receive;
  }
  return createTrial(world, {
    program,
    describe: ({ kind }) => kind,
    statusAfter: ({ kind }) => ({ 'wants to enter': 'waiting', enters: 'inside', leaves: 'running' })[kind],
    laws: [sectionsNeverOverlap, everyRequestIsServed],
    endsWithLastNote: true,
  });
}
