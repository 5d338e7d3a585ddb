// The one wrapper of an observed function.

import { expect, it } from 'vitest';
import { observe, setFullDetail } from '../../../src/tracer/base/patch.ts';

it('removes and restores a wrapper, but leaves a method that the program has replaced', () => {
  const owner = { kept: () => 'original', replaced: () => 'original' };
  let calls = 0;
  for (const name of Object.keys(owner)) observe('test', owner, name, { needsFullDetail: true, before: () => calls++ });
  owner.replaced = () => 'own';
  const results = [false, true].map((isFull) => {
    setFullDetail(isFull);
    return [owner.kept(), owner.replaced(), calls];
  });
  expect(results).toEqual([
    ['original', 'own', 0],
    ['original', 'own', 1],
  ]);
});

it('observers and aliases share one wrapper, and an observer that fails stops neither the others nor the call', () => {
  const add = (a, b) => a + b;
  const owner = { add, plus: add };
  const seen = [];
  const observer = { after: (_self, args, result) => seen.push([...args, result]) };
  observe('test', owner, 'add', { before: () => JSON.parse('') });
  const wrapper = owner.add;
  for (const name of ['add', 'plus']) observe('test', owner, name, observer);
  expect(owner).toEqual({ add: wrapper, plus: wrapper });
  expect([owner.plus(1, 2), seen, wrapper.name, wrapper.length]).toEqual([3, [[1, 2, 3]], 'add', 2]);
});
