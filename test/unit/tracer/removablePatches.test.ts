// The wrappers that come off at level `watch`.

import { expect, it } from 'vitest';
import { createPatcher, RemovablePatches } from '../../../src/tracer/features/hangs/tools.ts';

it('removes and restores a wrapper, but leaves a method that the program has replaced', () => {
  const owner = { kept: () => 'original', replaced: () => 'original' };
  const patches = new RemovablePatches(createPatcher(() => {}));
  for (const name of Object.keys(owner)) patches.patch(owner, name, () => ({ method: () => 'wrapper' }));
  owner.replaced = () => 'own';
  const results = [false, true].map((isInPlace) => {
    patches.setInPlace(isInPlace);
    return [owner.kept(), owner.replaced()];
  });
  expect(results).toEqual([
    ['original', 'own'],
    ['wrapper', 'own'],
  ]);
});
