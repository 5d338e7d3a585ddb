// What is left at the end of a run that has dropped records.

import { expect, it } from 'vitest';
import { findLeftAt } from '../../../src/analysis/left/findLeft.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { nameOfTask } from '../../../src/analysis/waitGraph/describeWaits.ts';
import { unfinishedCalls } from '../../../src/analysis/waitGraph/unfinishedCalls.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

/** `--rate` counts the records of each second, and drops none for a burst with which that second ends. The turn after this starts one. */
const newSecond = 'new Promise((resolve) => setTimeout(resolve, 1100))';

it('a call whose end may be among the dropped records is not said to wait', async () => {
  const files = {
    'busy.mjs': `async function work() { await new Promise(setImmediate); }
    await ${newSecond};
    const early = work();
    for (let count = 0; count < 5000; count++) await null;
    await early;
    await new Promise((resolve) => setTimeout(resolve, 1100));`,
  };
  const trace = await traceOfRun({ files, args: ['--rate', '1k', 'busy.mjs'] });
  expect(trace.threads[0].gaps).not.toEqual([]);
  expect(findLeftAt(trace, Number.POSITIVE_INFINITY)).toEqual([]);
});

it('nor does such a call explain why a program still ran when it was killed', async () => {
  const files = {
    'busy.cjs': `async function work() { await new Promise(setImmediate); }
    ${newSecond}.then(() => {
      work();
      const [first, second] = [0, 1].map(async function cycle(at) { await null; await (at ? first : second); });
      (async () => { for (let count = 0; count < 5000; count++) await null; })();
      setImmediate(() => setTimeout(() => require('node:child_process').exec('sleep 0.2; kill -9 ' + process.pid), 1100));
    });`,
  };
  const trace = await traceOfRun({ files, args: ['--rate', '1k', 'busy.cjs'] });
  expect([...criticalPath(trace)].filter(({ name, what }) => name === 'work' && what === 'waited')).toEqual([]);
  // Calls that wait for each other can't have ended.
  const waiting = [...unfinishedCalls(trace, Number.POSITIVE_INFINITY)].filter(({ wait }) => wait >= 0);
  expect(waiting.map(({ task }) => nameOfTask(trace, task))).toEqual(['cycle', 'cycle']);
});
