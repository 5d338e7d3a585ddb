// The identity of locks.

import { expect, it } from 'vitest';
import { LockIds } from '../../../src/tracer/features/synchronization/lockIds.ts';

it('a lock has the same id in a variable, a property and a map', () => {
  const ids = new LockIds();
  const lock = {};
  const paths = [[lock], [{ lock }, ['lock']], [new Map([[7, lock]]), [{ id: 7 }, ['id']]], [{}]];
  expect(paths.map((path) => ids.idAt(path))).toEqual([1, 1, 1, 2]);
});

it('identifying a lock runs no getter and no proxy trap', () => {
  const ids = new LockIds();
  const fail = (): never => expect.unreachable();
  for (const owner of [Object.defineProperty({}, 'a', { get: fail }), new Proxy({}, { get: fail, getOwnPropertyDescriptor: fail })]) {
    expect(new Set(['a', 'a', 'b'].map((key) => ids.idAt([owner, [key]]))).size).toBe(2);
  }
});
