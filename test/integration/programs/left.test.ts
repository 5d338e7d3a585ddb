// Further ways to stop a program that has something left.

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { makeProject, node, start } from '../../e2e/support/leftProject.ts';
import { makeFolder, root, run } from '../../e2e/support/runs.ts';
import { untilAsleep } from '../../e2e/support/untilAsleep.ts';

it('the idle time before a stop is no stall', async () => {
  const source = `const http = require('http');
const client = new AbortController();
const server = http.createServer(async (_, response) => { response.on('close', () => console.log(process.pid)); AbortSignal.timeout(500).onabort = () => client.abort(); await new Promise(() => {}); });
server.listen(0, '127.0.0.1', () => http.get('http://127.0.0.1:' + server.address().port, { signal: client.signal }).on('error', () => {}));`;
  const { pid, report, trace } = await start(makeProject({ 'idle.cjs': source }), 'idle.cjs');
  await untilAsleep(pid);
  // At least this much idle time could be taken for a stall.
  await sleep(1500);
  process.kill(pid, 'SIGTERM');
  expect(await report).not.toContain('Unknown code blocked');
  expect(observationsOf(loadTrace(trace).trace, 'stopSignalled')).toHaveLength(1);
});

it('a signal ends a program with a waiting call also while a loop blocks its event loop', async () => {
  const source = `const fs = require('fs');
void (async () => await new Promise(() => {}))();
setTimeout(() => { fs.writeSync(1, String(process.pid)); for (;;); }, 100);`;
  const { pid, report } = await start(makeProject({ 'spins.cjs': source }), 'spins.cjs');
  process.kill(pid, 'SIGTERM');
  expect(await report).toContain('Stopped by SIGTERM');
});

it('a snapshot does not wait for its reader when the run folder is gone', async () => {
  const withoutWaits = `Atomics.wait = () => { throw new Error('It waits for the reader.'); };
console.log(require(process.argv[1]).pipeSnapshot(process.argv[2], 'gone.ctrace-run'));`;
  const paths = [join(root, 'src/tracer/features/retainers/pipeSnapshot.ts'), join(root, 'dist')];
  expect(await run(node, ['-e', withoutWaits, ...paths], { cwd: makeFolder() })).toMatchObject({ code: 0, stdout: 'null\n' });
});
