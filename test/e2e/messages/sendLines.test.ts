// The law that the line of a send is the one that the program's own stack gives.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { listArrowEnds } from '../../support/arrowEnds.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record, recordSource } from '../support/record.ts';
import { exportLines } from '../support/runs.ts';

it('each send has the line of its call, on every transport', async () => {
  const { trace, stdout } = await record(['--level', 'full', 'sendLines.mjs'], { node: process.execPath });
  const lines = exportLines(trace);
  const lineOf = new Map(lines.map(({ id, source }) => [id, source?.line]));
  const sends = lines.filter(({ type, transport, send }) => type === 'message' && transport !== 'workerStdio' && lineOf.get(send));
  const printed = stdout.trim().split('\n');
  expect(printed).toHaveLength(38);
  expect(sends.map(({ transport, send }) => `${transport} ${lineOf.get(send)}`).sort()).toEqual(printed.sort());
});

it('a send beyond the budget names its function, and no line', async () => {
  const source = `const { port1 } = new MessageChannel();
async function serve() { for (let i = 0; i < 3000; i++) port1.postMessage({ type: 'dish' }); }
serve();`;
  const { trace } = loadTrace((await recordSource('app.cjs', source, ['--level', 'full'])).trace);
  const index = trace.messages.send.findIndex((send) => trace.events.source[send] === 0);
  const detail = await sourceOfTrace(trace).detail({ kind: 'message', index });
  expect(detail.facts[0].value).toContainEqual(expect.objectContaining({ text: 'serve' }));
  expect(detail.source).toBeNull();
});

it('an arrow opens the caller of a shared sender, and the listener of readline', async () => {
  const source = `const net = require('node:net');
const { isMainThread, Worker, workerData } = require('node:worker_threads');
function send(socket, message) {
  socket.write(JSON.stringify(message) + '\\n');
}
function onConnection(socket) {
  const lines = require('node:readline').createInterface({ input: socket });
  lines.on('line', () => socket.end());
}
if (isMainThread) {
  const server = net.createServer(onConnection).listen(0, '127.0.0.1', () => {
    new Worker(__filename, { workerData: server.address().port }).on('exit', () => server.close());
  });
} else {
  const first = net.connect(workerData, '127.0.0.1', () => send(first, { type: 'token' }));
  first.resume().on('close', () => {
    const second = net.connect(workerData, '127.0.0.1', () => send(second, { type: 'stop' })).resume();
  });
}`;
  const { trace } = loadTrace((await recordSource('app.cjs', source, ['--level', 'full'])).trace);
  expect(listArrowEnds(trace)).toEqual([
    expect.stringMatching(/sent token .* send\(first,/),
    expect.stringMatching(/received token .* lines\.on\('line'/),
    expect.stringMatching(/sent stop .* send\(second,/),
    expect.stringMatching(/received stop .* lines\.on\('line'/),
  ]);
});
