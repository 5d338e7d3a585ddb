// The turns that the threads of a run take for their commands.

import { expect, it } from 'vitest';
import { Backlog } from '../../../src/scheduler/servers/backlog.ts';
import { Turns } from '../../../src/scheduler/servers/turns.ts';

function createTurns() {
  const names = new Set();
  const files = { existsSync: (name) => names.has(name), writeFileUtf8: (name) => names.add(name) };
  return new Turns({ binding: () => files }, 'logs');
}

it('a long line of commands overflows, unless it is a short burst', () => {
  const backlog = new Backlog();
  for (const id of 'abcde') backlog.add(id, 0);
  expect([backlog.overflows(100), backlog.overflows(600)]).toEqual([false, true]);
  backlog.delete('a');
  expect(backlog.overflows(600)).toBe(false);
  for (const id of 'bcde') backlog.delete(id);
  for (const id of 'fghij') backlog.add(id, 700);
  expect(backlog.overflows(800)).toBe(false);
});

it('a turn stays open although a later one has ended', () => {
  const turns = createTurns();
  turns.take(1);
  turns.end(turns.take(2));
  expect(turns.openBefore(turns.take(3))).toEqual([1]);
});
