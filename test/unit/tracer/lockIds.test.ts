// The identity of locks.

import { expect, it } from 'vitest';
import { lockIdAt } from '../../../src/tracer/features/synchronization/lockIds.ts';
import { Registry } from '../../../src/tracer/resources/registry.ts';

it('a lock has the same id in a variable, a property, a map and the registry', () => {
  const lock = {};
  const paths = [[lock], [{ lock }, ['lock']], [new Map([[7, lock]]), [{ id: 7 }, ['id']]], [{}]];
  const ids = paths.map((path) => lockIdAt(path));
  const { id } = new Registry({ time: 0 }).add(lock);
  expect(ids).toEqual([id, id, id, id + 1]);
});

it('identifying a lock runs no getter and no proxy trap', () => {
  const fail = (): never => expect.unreachable();
  for (const owner of [Object.defineProperty({}, 'a', { get: fail }), new Proxy({}, { get: fail, getOwnPropertyDescriptor: fail })]) {
    expect(new Set(['a', 'a', 'b'].map((key) => lockIdAt([owner, [key]]))).size).toBe(2);
  }
});

it('a lock is known below a field named stack, and by a long key', () => {
  const lock = {};
  expect(lockIdAt([{ stack: lock }, ['stack']])).toBe(lockIdAt([lock]));
  expect(new Set(['a', 'a', 'b'].map((key) => lockIdAt([lock, [key.padStart(250)]]))).size).toBe(2);
});
