// Promises that long runs keep their order too, when V8 has optimized the code of the event loop.
import assert from 'node:assert/strict';
import { stat } from 'node:fs/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { check, range } from './parts/checks.mjs';

check('two loops of immediates take turns', async () => {
  let last;
  const loop = async (name) => {
    for (const _ of range(8000)) {
      await nextTurn();
      assert.notEqual(last, name);
      last = name;
    }
  };
  await Promise.all(['first', 'second'].map(loop));
});

check('each of many file operations completes', () => Promise.all(range(200).map(() => stat(import.meta.filename))));
