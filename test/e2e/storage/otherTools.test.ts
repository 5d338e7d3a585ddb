// The command line exports a real run for other tools, and imports it again.

import { once } from 'node:events';
import { createWriteStream, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { arrowsOf, imported } from '../../unit/interchange/otherTools.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLinesOf, makeFolder } from '../support/runs.ts';

const cwd = makeFolder();
const cli = (...args: string[]) => runCliHere(cwd, ...args);
const program = `import { isMainThread, parentPort, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename).on('message', () => {}).postMessage({ type: 'ping' });
else parentPort.once('message', () => parentPort.postMessage({ type: 'pong' }));`;

it('keeps the messages of a run through OTLP and Chrome JSON, and does not call the result free of problems', async () => {
  writeFileSync(join(cwd, 'app.mjs'), program);
  const receiver = createServer((request, response) =>
    request.pipe(createWriteStream(join(cwd, 'sent.gz'))).on('close', () => response.end()),
  );
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  await cli('run', '--quiet', '--otlp', url, '--out', 'run.ctrace', 'app.mjs').finally(() => receiver.close());
  expect(arrowsOf(imported(readFileSync(join(cwd, 'sent.gz')))).join()).toMatch(/: ping.*: pong|: pong.*: ping/);
  await cli('export', 'run.ctrace', '--format', 'chrome', '-o', 'run.json');
  const [title, counts] = (await cli('import', 'run.json', '-o', 'again.ctrace')).stderr.split('\n');
  expect([title, counts]).toEqual(['Imported run.json (Chrome JSON) into again.ctrace', expect.stringMatching(/ events · 2 messages$/)]);
  const slices = JSON.parse(readFileSync(join(cwd, 'run.json'), 'utf8')).traceEvents.filter(({ ph }) => ['X', 'B', 'b'].includes(ph));
  expect(counts).toMatch(new RegExp(`threads? · ${slices.length} spans · `));
  expect((await cli('info', 'again.ctrace')).stdout.split('\n')).toContain(counts);
  expect(exportLinesOf(join(cwd, 'again.ctrace'), 'message')).toMatchObject([{ name: 'ping', basis: 'imported' }, { name: 'pong' }]);
  expect((await cli('check', 'again.ctrace')).stdout).toContain('Not checked for problems');
});

it('writes nothing for a file that it cannot read', async () => {
  writeFileSync(join(cwd, 'bad.log'), 'a {"a":2}\nlate\n');
  const { code, stderr } = await cli('import', 'bad.log', '-o', 'bad.ctrace');
  expect([code, existsSync(join(cwd, 'bad.ctrace'))]).toEqual([2, false]);
  expect(stderr).toContain('bad.log: line 1: expected event 1 of "a", found event 2');
});
