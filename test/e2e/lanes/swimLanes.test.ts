// The lanes, arrows, folds and clocks of small programs.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { clockAt, clocksOfMessages } from '../../../src/layout/diagram/eventClocks.ts';
import { orderOf } from '../../../src/layout/diagram/orderOf.ts';
import { sliceDiagram } from '../../../src/layout/diagram/sliceDiagram.ts';
import { hueOfThread } from '../../../src/layout/hue.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { eventAt } from '../../support/traceFromText.ts';
import { drawLanes } from '../support/drawLanes.ts';
import { recordSource } from '../support/record.ts';

const draw = async (source, file = 'app.mjs') => drawLanes(loadTrace((await recordSource(file, source, ['--level', 'full'])).trace).trace);

describe('two calls that each ask a worker', () => {
  let drawn: Awaited<ReturnType<typeof draw>>;
  beforeAll(async () => {
    drawn = await draw(`import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
async function ask(worker) {
  worker.postMessage({ type: 'question' });
  await once(worker, 'message');
}
async function answer() {
  await once(parentPort, 'message');
  parentPort.postMessage({ type: 'reply' });
}
if (isMainThread) ['ann', 'bob'].map((name) => new Worker(import.meta.filename, { name })).map(ask);
else answer();`);
  });

  it('have arrows between the calls', () => {
    expect(drawn.arrows.toSorted()).toEqual([
      'answer > ask #1: reply',
      'answer > ask #2: reply',
      'ask #1 > answer: question',
      'ask #2 > answer: question',
    ]);
  });

  it('start after the imports are read', () => {
    expect(observationsOf(drawn.trace, 'importsRead')).toHaveLength(3);
  });

  it('have the same names and colors in both views', () => {
    const { trace, chosen, arranged } = drawn;
    const threads = chosen.rows.filter(({ kind }) => kind === 'thread').map(({ thread }) => thread);
    expect(threads.map((thread) => `${threadName(trace, thread)} ${hueOfThread(trace, thread)}`)).toEqual(['app.mjs 0', 'ann 1', 'bob 2']);
    const { nodes, hues } = arranged.diagram;
    expect(nodes.map((name, row) => `${name} ${hues[row]}`)).toEqual(['app.mjs 0', 'ann 1', 'bob 2']);
  });

  it.each([0, 1])('have one clock for send %i, in the caption, the details and the Messages view', (at) => {
    const { trace, chosen, arranged } = drawn;
    const { message } = chosen.messages[at];
    const event = trace.messages.send[message];
    const clock = [1 + at, 0, 0];
    expect(clocksOfMessages(trace, [message])[0][0]).toEqual(clock);
    expect(clockAt(trace, event).map(({ value }) => value)).toEqual(clock);
    expect(orderOf(arranged, arranged.graph.points.event.indexOf(event), new Int32Array(3)).clock).toEqual(clock);
  });
});

it('a write that waits for its connection has the same call and name as a later one', async () => {
  const { arrows } = await draw(`import { once } from 'node:events';
import net from 'node:net';
const server = net.createServer((socket) => socket.on('data', function echo(data) { socket.write(data); })).unref();
await once(server.listen(0, '127.0.0.1'), 'listening');
async function client(data) {
  const socket = net.connect(server.address().port, '127.0.0.1');
  for (let i = 0; i < 2; i++) { socket.write(data); await once(socket, 'data'); }
  socket.end();
}
await Promise.all(['123'].map(client));`);
  expect([arrows[0], arrows[2]]).toEqual(['client > echo #1: client', 'client > echo #2: client']);
});

it('an arrow of the top-level code of a worker starts in the lane that has its output', async () => {
  const { trace, chosen } = await draw(
    `import { isMainThread, parentPort, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename).on('message', () => {});
else { console.log('done'); parentPort.postMessage({ type: 'done' }); }`,
    'app.js',
  );
  const printing = chosen.steps.find(({ effects, thread }) => effects.length > 0 && trace.threads[thread].threadId > 0);
  expect(chosen.messages[0].from.index).toBe(printing.task);
});

it('a broker that is not traced answers after the request, and leaves the order unknown', async () => {
  const sockets = [];
  const relay = () => sockets.length === 2 && sockets.map((each) => each.end('MSG\r\n'));
  const broker = createServer((socket) => socket.once('data', () => sockets.push(socket) && relay()));
  onTestFinished(() => broker.close());
  await once(broker.listen(0, '127.0.0.1'), 'listening');
  const { trace, arranged } = await draw(`import net from 'node:net';
import { isMainThread, threadId, Worker } from 'node:worker_threads';
if (isMainThread) new Worker(import.meta.filename);
performance.mark('asks ' + threadId);
const socket = net.connect(${broker.address().port}, '127.0.0.1').on('data', () => performance.mark('got ' + threadId));
socket.write('UNSUB 1\\r\\nSUB inbox\\r\\nPUB a\\r\\nHELLO all\\r\\n');`);
  const [asks, got] = ['asks 0', 'got 1'].map((name) => ({ kind: 'event', index: eventAt(trace, name) }));
  expect((await sourceOfTrace(trace).order(asks, got)).verdict).toBe('Order unknown');
  const { arrows } = sliceDiagram(arranged, arranged.diagram, 100);
  const [requests, replies] = [arrows.filter(({ toRow }) => toRow === 2), arrows.filter(({ fromRow }) => fromRow === 2)];
  expect([requests.length, replies.length]).toEqual([2, 2]);
  expect(Math.max(...requests.map(({ toX }) => toX))).toBeLessThan(Math.min(...replies.map(({ fromX }) => fromX)));
  expect(arranged.graph.names.map(({ text }) => text)).toContain('UNSUB');
  const send = arranged.graph.messages.send.find((point) => point >= 0);
  expect(orderOf(arranged, send, new Int32Array(3)).counts.unknown).toBeGreaterThan(0);
});
