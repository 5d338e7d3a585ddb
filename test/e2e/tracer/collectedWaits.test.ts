// A garbage collection takes the place of a heap snapshot if it leaves no pending promise.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { maxListedPromises } from '../../../src/tracer/tasks/promises.ts';
import { recordSource } from '../support/record.ts';

/** No reader of a snapshot can start in this program, so an attempt is cheap, and shows as `failed`. */
const start = `
process.binding('process_wrap').Process.prototype.spawn = process.binding('spawn_sync').spawn = () => { throw new Error(); };
globalThis.registry = new FinalizationRegistry(() => console.log('finalized'));
process.on('exit', () => registry.register({}, 0));
globalThis.settled = Promise.resolve();
const wait = async (keep) => await new Promise(keep);
`;
const held = 'wait((resolve) => { globalThis.kept = resolve; });';

it.each([
  ['nothing holds', 'wait(() => {});', 'taken'],
  ['a variable holds', held, 'failed'],
  ['starts after many promises', `for (let i = 0; i < ${maxListedPromises}; i++) Promise.resolve(); ${held}`, 'failed'],
])('a collection alone explains a wait only if its promise is gone, and runs no finalizer: one that %s', async (_, end, expected) => {
  const { trace, stdout } = await recordSource('app.cjs', start + end, ['--level', 'full'], { takesHeapSnapshot: true });
  expect([observationsOf(loadTrace(trace).trace, 'heapSnapshot').map(({ outcome }) => outcome), stdout]).toEqual([[expected], '']);
});

it('a program whose flags are frozen ends normally', async () => {
  const args = ['--level', 'full', '--', process.execPath, '--freeze-flags-after-init'];
  expect(await recordSource('app.cjs', `${start} wait(() => {});`, args, { takesHeapSnapshot: true })).toMatchObject({ code: 0 });
});
