// What a report says about the waits in a package.

import { expect, it } from 'vitest';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';

const kit = { 'node_modules/kit/index.js': programFiles('beneath', 'kit.cjs')['kit.cjs'] };
const stop = `require('node:child_process').exec('sleep 4; kill -9 ' + process.pid);`;
const run = (source: string) => storedRun({ files: { ...kit, 'app.cjs': `const kit = require('kit');\n${source}` }, args: ['app.cjs'] });
const check = async (trace: string, ...options: string[]) => (await runCliHere('.', 'check', ...options, trace)).stdout;

it('refused connections replace the guess that a release is missing, in the report and for agents @variant', async () => {
  const trace = await run(`const net = require('node:net');
    const server = net.createServer((socket) => socket.end()).listen(0, '127.0.0.1', main);
    let port;
    const pool = kit.createPool(async function create() { await require('node:events').once(net.connect(port, '127.0.0.1'), 'connect'); });
    async function print() { const socket = await pool.acquire(); await pool.destroy(socket); }
    async function main() { port = server.address().port; await print(); server.close(); await print(); }
    ${stop}`);
  const facts =
    /package kit\. Meanwhile, 3 connections to \S+ were refused; create \(app.cjs:5\) failed 3 times; 2 timers fired \(100 ms, 200 ms\); a timer of 1 min was set/g;
  const report = await check(trace);
  expect(report.match(facts)).toHaveLength(1);
  expect(report).not.toContain('not released');
  expect((await runCliHere('.', 'tool', 'explain_wait', JSON.stringify({ trace, target: 'print' }))).stdout).toMatch(facts);
});

it('tells a child that has died from one that is silent', async () => {
  const call = async (job: string) => check(await run(`async function main() { await kit.inChild('${job}'); }\nmain(); ${stop}`));
  expect(await call('die')).toMatch(/child process .* got a message, and ended with SIGKILL before it replied/);
  expect(await call('ignore')).toMatch(/a message to the child process .* got no reply/);
});

const queue = (later: number) =>
  run(`const { setTimeout: sleep } = require('node:timers/promises');
    async function upload() { await sleep(100); }
    async function main() { await kit.runAll(upload, 6, ${later}); }
    main();`);

it('says from when a queue runs fewer calls at once', async () => {
  expect(await check(await queue(2))).toMatch(/into the run, at most 2 calls of upload ran concurrently instead of 6/);
  expect(await check(await queue(6))).not.toContain('ran concurrently');
});

it('an earlier part of a run has the exit code of the run', async () => {
  expect(await check(await queue(2), '--to', '1s')).toContain('Exit code 0 after');
});

it('reports the late reply to a synchronous call that has timed out', async () => {
  const trace = await run(`const format = kit.inWorker(300);
    setTimeout(function first() { format(600); }, 1500);
    setTimeout(function second() { format(1); }, 3000);`);
  expect(await check(trace)).toMatch(/in kit for the worker .* timed out\. The reply came .* only after the next request\.\n.*app.cjs:3/);
});

it('a handler is not told to end its response while a call still works for the request', async () => {
  const serve = async (body: string) =>
    check(
      await run(`async function answer(res) { ${body} }
      const http = require('node:http');
      const server = http.createServer((req, res) => void answer(res)).listen(0, '127.0.0.1', () => http.get('http://127.0.0.1:' + server.address().port));
      setTimeout(() => process.exit(), 2500);`),
    );
  expect(await serve('await new Promise((resolve) => setTimeout(resolve, 9000)); res.end();')).not.toContain('got no response');
  expect(await serve('')).toContain('got no response');
});
