// The turns that the threads of a run take for their commands.

import { expect, it } from 'vitest';
import { Turns } from '../../../src/scheduler/servers/turns.ts';

function createTurns() {
  const names = new Set();
  const files = { existsSync: (name) => names.has(name), writeFileUtf8: (name) => names.add(name) };
  return new Turns({ binding: () => files }, 'logs');
}

it('a turn stays open although a later one has ended', () => {
  const turns = createTurns();
  turns.take(1);
  turns.end(turns.take(2));
  expect(turns.openBefore(turns.take(3))).toEqual([1]);
});
