// A program whose stack overflows inside the tracer.

import { describe, expect, it } from 'vitest';
import { onlyThorough } from '../../support/thorough.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { expectRecordingAfterOverflows } from '../support/overflow.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { run } from '../support/runs.ts';

describe('after stack overflows that the program catches', () => {
  it.each<readonly [string, string]>([['watch', 'mapped'], ...onlyThorough(['full', 'buffered'])])(
    'the recording at level %s (%s) continues, and counts the lost records',
    expectRecordingAfterOverflows,
  );
});

it('level watch writes each step once, wherever the stack overflows while it drops the calls that have ended', async () => {
  // Only loops that are not optimized yet enter the runtime of V8 regularly.
  const args = ['--no-maglev', '--invocation-count-for-osr=100000', 'stepsAtStackLimit.mjs'];
  expect(await run(process.execPath, args)).toMatchObject({ stdout: '2000\n', code: 0 });
});

it('a worker whose stack is too small for the tracer ends as it does without the tracer', async () => {
  const cwd = makeFolder({
    'app.mjs': `import { Worker } from 'node:worker_threads';
for (const source of ['(function deeper() { deeper(); })()', 'throw new TypeError()', 'process.exit(3)', '(async () => { await 0; })()']) {
  const worker = new Worker(source, { eval: true, resourceLimits: { stackSizeMb: 0.3 } }).on('error', ({ name }) => console.log(name));
  console.log(String(await new Promise((resolve) => worker.on('exit', resolve))));
}`,
  });
  expect(await runCliHere(cwd, 'run', '--quiet', 'app.mjs')).toMatchObject({
    stdout: 'RangeError\n1\nTypeError\n1\n3\n0\n',
    stderr: '',
    code: 0,
  });
});
