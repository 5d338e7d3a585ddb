// The command line exports a real run for other tools, and imports it again.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { commandLine, exportLinesOf, makeFolder, run } from './support/runs.ts';

const cwd = makeFolder();
const cli = (...args: string[]): ReturnType<typeof run> => run(process.execPath, [commandLine, ...args], { cwd });
const program = `import { isMainThread, parentPort, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename).on('message', () => {}).postMessage({ type: 'ping' });
else parentPort.once('message', () => parentPort.postMessage({ type: 'pong' }));`;

it('keeps the messages of a run through Chrome JSON, and does not call the result free of problems', async () => {
  writeFileSync(join(cwd, 'app.mjs'), program);
  await cli('run', '--quiet', '--out', 'run.ctrace', 'app.mjs');
  await cli('export', 'run.ctrace', '--format', 'chrome', '-o', 'run.json');
  expect((await cli('import', 'run.json', '-o', 'again.ctrace')).stderr).toMatch(/^Imported .* and 2 messages of 2 nodes \(Chrome JSON\)/);
  expect(exportLinesOf(join(cwd, 'again.ctrace'), 'message')).toMatchObject([{ name: 'ping', basis: 'imported' }, { name: 'pong' }]);
  expect((await cli('check', 'again.ctrace')).stdout).toContain('Not checked for problems');
});

it('writes nothing for a file that it cannot read', async () => {
  writeFileSync(join(cwd, 'bad.log'), 'a {"a":2}\nlate\n');
  const { code, stderr } = await cli('import', 'bad.log', '-o', 'bad.ctrace');
  expect([code, existsSync(join(cwd, 'bad.ctrace'))]).toEqual([2, false]);
  expect(stderr).toContain('bad.log: line 1: expected event 1 of "a", found event 2');
});
