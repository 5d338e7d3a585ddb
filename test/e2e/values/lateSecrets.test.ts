// A text that is masked anywhere is masked in the whole trace. All planted values start with `Zq7`.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const program = `import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import split from 'router';
if (isMainThread) {
  const apiKey = 'Zq7namedAtOnce1';
  const early = 'Zq7early81x';
  const forms = [btoa(early), encodeURIComponent("Zq7it's/é\\"1"), "Zq7it's/é\\"1", 'Zq7inUrl55', 'Zq7inText77'];
  const body = String(new URLSearchParams({ text: forms[2] }));
  const long = 'Zq7long' + 'k9'.repeat(100);
  const cut = [{ long }, 'x'.repeat(31) + early];
  const sent = 'Zq7worker33';
  console.log('printed', early, process.env.SHOP_TOKEN);
  console.log('x'.repeat(191) + early);
  performance.mark(early);
  await once(new Worker(import.meta.filename, { workerData: sent, name: sent }), 'exit');
  const named = { password: early, token: long, secret: forms[2] };
  const url = 'redis://ada:' + forms[3] + '@cache';
  const file = 'password: ' + forms[4] + '\\nport: 1';
  split('/digest/:user');
  const route = '/digest/a';
  console.log('later', early);
  process.kill(process.pid, 'SIGKILL');
} else {
  const password = workerData;
}`;

let path: string;
let log: ReturnType<typeof valueLogOf>;
const rowOf = (name) => Array.from(log.rows.preview).findIndex((_, row) => log.spotOf(row).name === name);

beforeAll(async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/router'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/router/index.js'), "module.exports = (path) => path.split(':').map((token) => ({ token }));");
  writeFileSync(join(cwd, 'main.mjs'), program);
  const env = { ...process.env, SHOP_TOKEN: 'Zq7environment2' };
  path = (await record(['--deep', 'main.mjs', 'Zq7early81x'], { cwd, env, node: process.execPath })).trace;
  log = valueLogOf(loadTrace(path).trace);
});

it('leaves no planted value in the bytes of the trace of a killed program', () => {
  const bytes = readFileSync(path, 'latin1');
  expect(bytes.match(/Zq7\w{3}[ -~]*|Zq7it[ -~]*/g)).toBeNull();
  expect(bytes).not.toContain(btoa('Zq7ear'));
  expect(bytes).toContain('printed *** ***');
  expect(checkTrace(log.trace)).toEqual([]);
});

it('gives a secret one number, before it has its name and in every thread', () => {
  expect(log.previewOf(rowOf('early'))).toMatch(/^'\*{3}\d+'$/);
  expect(log.isSame(rowOf('sent'), rowOf('password'))).toBe(true);
  expect(log.isSame(rowOf('apiKey'), rowOf('password'))).toBe(false);
});

it('shows a route whose words are the tokens of a package', () => {
  expect(log.previewOf(rowOf('route'))).toBe("'/digest/a'");
});
