// The user's own code inside node_modules, with and without `--include`.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { isInPackage } from '../../../src/model/userCode.ts';
import { isWhole } from '../../../src/report/missing.ts';
import { headlineWithoutPath } from '../../support/runTime.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { check, writeProject } from './project.ts';

const node = process.execPath;
const lostUpdate = `let total = 0;
async function add() { const before = total; await new Promise((resolve) => setTimeout(resolve, 5)); total = before + 1; }
Promise.all([add(), add()]);`;

it('every report first says that none of the files was instrumented', async () => {
  const cwd = writeProject({ 'node_modules/app/main.js': lostUpdate });
  const { stderr } = await runCliHere(cwd, 'run', '--out', 'run.ctrace', 'node_modules/app/main.js');
  const { stdout } = await runCliHere(cwd, 'check', 'run.ctrace');
  const { trace } = loadTrace(`${cwd}/run.ctrace`);
  const { headline, missing } = createCheckReport(trace, null);
  expect(headline).toMatch(/^Incomplete/);
  for (const text of [stderr, stdout]) expect(text).toMatch(/^\s*Incomplete[^.]*\.\s+None of your files was instrumented.*--include/s);
  for (const text of [missing[0], headlineWithoutPath(trace)]) expect(text).toMatch(/^None of your files was instrumented.*--include/s);
  expect(isWhole(trace)).toBe(false);
});

it('--include makes the files below each path user code, also in a worker and in TypeScript, and no others', async () => {
  const cwd = writeProject({
    'node_modules/my app/main.mjs': `${lostUpdate}
      import { Worker } from 'node:worker_threads';
      import '../my app2/other.cjs';
      new Worker(new URL('../jobs/job.ts', import.meta.url));`,
    'node_modules/my app2/other.cjs': lostUpdate,
    'node_modules/jobs/job.ts': lostUpdate.replace('total', 'total: number'),
  });
  const options = ['--include', `${cwd}/node_modules/my app`, '--include', `${cwd}/node_modules/jobs/job.ts`];
  const { findings, missing } = check((await record([...options, 'node_modules/my app/main.mjs'], { node, cwd })).trace);
  expect([findings.sort(), missing]).toEqual([['read-await-write job.ts:2', 'read-await-write main.mjs:2'], []]);
});

it('--include refuses a path that does not exist', () =>
  expect(record(['--include', 'missing', 'app.js'], { node })).rejects.toThrow(/--include: expected a folder.*"missing"/));

it('a path of Windows includes its files by path and by URL', () => {
  const files = ['c:\\node_modules\\my app\\a.js', 'file:///C:/node_modules/my%20app/a.js', 'C:\\node_modules\\my apps\\a.js'];
  expect(files.map((file) => isInPackage(file, ['C:\\node_modules\\my app']))).toEqual([false, false, true]);
});
