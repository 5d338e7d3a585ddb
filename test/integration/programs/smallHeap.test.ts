// What `steps` says if a trace does not fit into the heap.

import { expect, it } from 'vitest';
import { commandLine, makeFolder, runCli, runNode } from '../../unit/cli/commandLine.ts';

it('says in one line that the heap is too small for all steps, and still prints those that fit', async () => {
  const cwd = makeFolder({ 'app.mjs': 'async function step() { await 0; }\nfor (let i = 0; i < 100_000; i++) await step();' });
  await runCli(cwd, 'run', '--level', 'full', '--out', 'a.ctrace', 'app.mjs');
  const steps = (...options: readonly string[]) => runNode(cwd, '--max-old-space-size=40', commandLine, 'steps', 'a.ctrace', ...options);
  expect(await steps('--json')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^trace-concurrency: steps: the trace needs more memory.*\n$/),
  });
  expect(await steps()).toMatchObject({ code: 0, stdout: expect.stringContaining('calls step') });
});
