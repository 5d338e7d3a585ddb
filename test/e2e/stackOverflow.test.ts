// A program whose stack overflows inside the tracer.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { outcomes } from '../../src/model/vocabulary.ts';
import { onlyThorough } from '../support/thorough.ts';
import { checkTrace } from '../support/traceInvariants.ts';
import { makeFolder, runCli } from '../unit/cli/commandLine.ts';
import { record } from './support/record.ts';

describe('after stack overflows that the program catches', () => {
  it.each<readonly [string, string]>([['full', 'mapped'], ['watch', 'mapped'], ...onlyThorough(['full', 'buffered'])])(
    'the recording at level %s (%s) continues, and counts the lost records',
    async (level, writeMode) => {
      const args = ['--level', level, '--write-mode', writeMode, '--', process.execPath, '--stack-size=200', 'overflow.mjs'];
      const ending = await record(args, { node: process.execPath });
      expect(ending).toMatchObject({ stdout: `${'RangeError\n'.repeat(7)}done\n`, code: 0 });
      const { trace } = loadTrace(ending.trace);
      expect(trace.header.gaps.filter((gap) => !gap.includes('--level full'))).toEqual([
        expect.stringMatching(/\d+ records .* were lost because .* a stack overflow/),
      ]);
      expect(checkTrace(trace)).toEqual([]);
      const { tasks, strings } = trace;
      const survivors = Array.from({ length: tasks.count }, (_, task) => task).filter((task) => strings[tasks.name[task]] === 'survivor');
      expect(survivors.map((task) => outcomes[tasks.outcome[task]])).toEqual(Array(14).fill('fulfilled'));
    },
  );
});

it('a worker whose stack is too small for the tracer ends as it does without the tracer', async () => {
  const cwd = makeFolder({
    'app.mjs': `import { Worker } from 'node:worker_threads';
for (const source of ['(function deeper() { deeper(); })()', 'throw new TypeError()', 'process.exit(3)', '(async () => { await 0; })()']) {
  const worker = new Worker(source, { eval: true, resourceLimits: { stackSizeMb: 0.3 } }).on('error', ({ name }) => console.log(name));
  console.log(String(await new Promise((resolve) => worker.on('exit', resolve))));
}`,
  });
  expect(await runCli(cwd, 'run', '--quiet', 'app.mjs')).toMatchObject({
    stdout: 'RangeError\n1\nTypeError\n1\n3\n0\n',
    stderr: '',
    code: 0,
  });
});
