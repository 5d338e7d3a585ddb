// Counts the work of the tracer for one request to a warm server, so that its cost can't grow unnoticed.

import { isAscii } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runWithChangedTracer } from '../support/changedTracer.ts';
import { root } from '../support/runs.ts';

const withCounters = (bundle) =>
  `${bundle
    .replace(/function enterWrapper\([^)]*\)\{/, '$&work.wrappers++;')
    .replace(/captureStack=\([^)]*\)=>\{/, '$&work.stacks++;')
    .replace('.observe("busyTurn"', '.observe((work.turns++,"busyTurn")')}
globalThis.work = { wrappers: 0, stacks: 0, turns: 0 };
// A turn of the event loop has a record only if it is slow, which depends on the machine.
features.push({ name: 'counts', start: ({ recorder }) => void Object.defineProperty(work, 'records', { get: () => recorder.records - work.turns, enumerable: true }) });`;

// The client is in a worker, which has its own counters. Objects without a connection use up the budgets faster than requests do.
const source = `const { Worker, isMainThread, workerData } = require('node:worker_threads');
if (isMainThread) {
  const counts = [];
  const { nextTick } = process;
  work.ticks = 0;
  process.nextTick = (...args) => (work.ticks++, nextTick(...args));
  const { IncomingMessage, ServerResponse } = require('node:http');
  const useUpBudgets = () => Array.from({ length: 2100 }, () => new ServerResponse(new IncomingMessage()).req.destroy());
  const server = require('node:http').createServer(async (request, response) => {
    if (counts.push({ ...work }) === 1) useUpBudgets();
    await null;
    response.end('ok');
  });
  server.listen(0, '127.0.0.1', () =>
    new Worker(__filename, { workerData: server.address().port }).on('exit', () => {
      server.close();
      console.log(JSON.stringify(counts.slice(-201)));
    }),
  );
} else {
  let left = 700;
  const send = () => (left-- > 0 ? socket.write('GET / HTTP/1.1\\r\\nHost: test\\r\\n\\r\\n') : socket.end());
  const socket = require('node:net').connect(workerData, '127.0.0.1', send).on('data', send);
}`;

it('a warm request takes a known number of wrapper calls, stacks and records', async () => {
  // On a very slow machine, the budget for stacks would refill as fast as the requests come.
  const withoutRefill = (bundle) => withCounters(bundle).replace(/\bfading=[\d.]+/, 'fading=1');
  const counts = JSON.parse((await runWithChangedTracer(withoutRefill, source)).stdout);
  // Other budgets refill with time, so some requests get more. The lower quartile does not depend on the speed of the machine.
  const usual = (key) =>
    counts
      .slice(1)
      .map((each, at) => each[key] - counts[at][key])
      .sort((a, b) => a - b)[50];
  expect(counts[0].stacks).toBeGreaterThan(0);
  // Versions of Node.js differ in their ticks for a request.
  const moreTicks = usual('ticks') - 7;
  expect({ wrappers: usual('wrappers'), stacks: usual('stacks'), records: usual('records') }).toEqual({
    // One of them is `write` of all sockets, because stdout is a pipe.
    wrappers: 23 + moreTicks,
    stacks: 0,
    records: 40 + 3 * moreTicks,
  });
});

it('the features that need the line of an outgoing call share one stack', async () => {
  const call = `const before = work.stacks;
require('node:diagnostics_channel').channel('undici:request:create').publish({ request: { method: 'GET', origin: 'http://test', path: '/' } });
console.log(String(work.stacks - before));`;
  expect((await runWithChangedTracer(withCounters, call)).stdout).toBe('1\n');
});

it('the write of a response takes its line from the stack of `end`', async () => {
  const server = `const http = require('node:http');
const server = http.createServer((request, response) => {
  const { socket } = response;
  const { uncork } = socket;
  let stacks = 0;
  socket.uncork = () => {
    stacks -= work.stacks;
    uncork.call(socket);
    stacks += work.stacks;
  };
  response.end('ok');
  console.log(JSON.stringify({ stacks, hasWritten: socket.writableLength === 0 }));
  server.close();
});
server.listen(0, '127.0.0.1', () => http.get({ host: '127.0.0.1', port: server.address().port, agent: false }, (response) => response.resume()));`;
  const withoutOrigins = (bundle) => `${withCounters(bundle)} features.splice(features.indexOf(workOrigins), 1);`;
  expect(JSON.parse((await runWithChangedTracer(withoutOrigins, server)).stdout)).toEqual({ stacks: 0, hasWritten: true });
});

it('the bundle of the tracer is ASCII, which V8 keeps in half the memory', () => {
  const bundle = readFileSync(join(root, 'dist/tracer.cjs'));
  expect(isAscii(bundle)).toBe(true);
});
