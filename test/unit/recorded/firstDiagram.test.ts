// The first diagram of small clusters: whether it opens, what it leaves out, and how it explains the rest.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { basename } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { edgesOf } from '../../../src/layout/diagram/drawnClocks.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { unmatchedReasons } from '../../../src/model/vocabulary.ts';
import { firstViewOf } from '../../../src/protocol/firstView.ts';
import { describePoint } from '../../../src/viewmodel/diagram/describePoint.ts';
import { traitsOf } from '../../../src/viewmodel/runTraits.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const traceOf = (files: Readonly<Record<string, string>>, prepare?: () => Promise<NodeJS.ProcessEnv>): Promise<Trace> =>
  traceOfRun({ files, args: ['--level=full', 'main.cjs'], prepare });

const diagramOf = (trace: Trace) => arrangeTrace(trace, defaultDiagramOptions).diagram;
const shownNames = (trace: Trace) => diagramOf(trace).names.flatMap(({ text, count, isHidden }) => (count > 0 && !isHidden ? text : []));

describe('three servers and a client that is not traced', () => {
  /** The path lists the servers that a request still has to visit. The last one leaves it without a response if it ends in `hang`. */
  const server = `const http = require('node:http');
    const server = http.createServer(function handle(request, response) {
      const [, next, ...rest] = request.url.split('/');
      if (next === 'hang') process.send('hangs');
      else if (next === '') response.end('done');
      else http.get({ host: '127.0.0.1', port: next, path: '/' + rest.join('/') }, (answer) => answer.pipe(response));
    }).listen(0, '127.0.0.1', () => process.send(server.address().port));
    process.on('disconnect', () => process.exit());`;
  /** This process is the client. The program tells it the URL, and ends with that connection. */
  async function startClient(): Promise<NodeJS.ProcessEnv> {
    const client = createServer((socket) =>
      socket
        .on('error', () => {})
        .once('data', (url) =>
          fetch(String(url))
            .then((response) => response.text(), String)
            .then(() => socket.end()),
        ),
    );
    onTestFinished(() => void client.close());
    await once(client.listen(0, '127.0.0.1'), 'listening');
    return { CLIENT_PORT: String((client.address() as AddressInfo).port) };
  }

  function run(files: readonly string[], path: string): Promise<Trace> {
    const main = `const { once } = require('node:events');
      const nodes = ${JSON.stringify(files)}.map((file) => require('node:child_process').fork(__dirname + '/' + file));
      Promise.all(nodes.map((node) => once(node, 'message'))).then(async ([[a], [b], [c]]) => {
        const socket = require('node:net').connect(Number(process.env.CLIENT_PORT), '127.0.0.1').resume();
        socket.write('http://127.0.0.1:' + a + '${path}'.replaceAll('B', b).replaceAll('C', c));
        await Promise.race([once(socket, 'end'), once(nodes[0], 'message')]);
        socket.destroy();
        for (const node of nodes) node.disconnect();
      });`;
    return traceOf({ ...Object.fromEntries(files.map((file) => [file, server])), 'main.cjs': main }, startClient);
  }
  const [services, chain] = [['a.cjs', 'b.cjs', 'c.cjs'], '/B/C/'];

  it.each([
    ['services in a chain', 'activities', services, chain],
    ['nodes that call each other', 'messages', services, '/B/C/B/'],
    ['copies of one file', 'messages', ['a.cjs', 'a.cjs', 'a.cjs'], chain],
  ])('%s open on %s', async (_, view, files, path) => {
    expect(firstViewOf(traitsOf(await run(files, path)))).toBe(view);
  });

  it('the head of a request opens its handler', async () => {
    const trace = await run(services, chain);
    const [index, arrangement] = [new TraceIndex(trace), arrangeTrace(trace, defaultDiagramOptions)];
    const points = Array.from({ length: arrangement.graph.points.count }, (_, point) => describePoint(index, arrangement, [point]));
    const heads = points.filter(({ title }) => title.includes('received GET'));
    expect(heads.map(({ source }) => `${basename(source.file)}:${source.line}`).sort()).toEqual(['a.cjs:2', 'b.cjs:2', 'c.cjs:2']);
  });

  it('a request without a response has its name', async () => {
    expect(shownNames(await run(services, '/hang'))).toContain('GET /hang');
  });
});

it('the worker that a package starts for itself is no node, and a worker of the user is one', async () => {
  const echo = `const { parentPort } = require('node:worker_threads');
    parentPort.once('message', () => parentPort.postMessage({ type: 'done' }));`;
  const ask = (file: string, type: string) =>
    `new (require('node:worker_threads').Worker)(__dirname + '/${file}').once('message', () => {}).postMessage({ type: '${type}' });`;
  const trace = await traceOf({
    'main.cjs': `require('tool'); ${ask('own.cjs', 'job')}`,
    'own.cjs': echo,
    'node_modules/tool/index.js': ask('helper.js', 'transform'),
    'node_modules/tool/helper.js': echo,
  });
  expect([shownNames(trace), diagramOf(trace).nodes]).toEqual([
    ['job', 'done'],
    ['main.cjs', 'own.cjs'],
  ]);
});

it('the order that a connection gives is marked, and a refused one is named after no function', async () => {
  const trace = await traceOf({
    'main.cjs': `const net = require('node:net');
      const server = net.createServer((socket) => server.close() && socket.end('{"type":"welcome"}\\n'));
      server.listen(0, '127.0.0.1', () => require('node:child_process').fork(__dirname + '/peer.cjs', [server.address().port]));`,
    'peer.cjs': `const net = require('node:net');
      function reconnect() { net.connect(process.argv[2], '127.0.0.1').on('error', () => {}); }
      performance.mark('ready');
      net.connect(process.argv[2], '127.0.0.1').resume().on('close', reconnect);`,
  });
  const kinds = edgesOf(arrangeTrace(trace, defaultDiagramOptions)).map(({ kind }) => kind);
  expect([kinds.filter((kind) => kind !== 'start' && kind !== 'end'), shownNames(trace)]).toEqual([['connect'], ['welcome', 'connect']]);
});

it('a datagram to a process that was killed has found a closed receiver', async () => {
  const { messages } = await traceOf({
    'main.cjs': `const socket = require('node:dgram').createSocket('udp4');
      const peer = require('node:child_process').fork(__dirname + '/peer.cjs').once('message', (port) => {
        socket.send('one', port, '127.0.0.1');
        peer.on('exit', () => setTimeout(() => socket.send('two', port, '127.0.0.1', () => socket.close()), 20));
      });`,
    'peer.cjs': `const socket = require('node:dgram').createSocket('udp4').on('message', () => process.kill(process.pid, 'SIGKILL'));
      socket.bind(0, '127.0.0.1', () => process.send(socket.address().port));`,
  });
  expect(unmatchedReasons[messages.reason[messages.count - 1]]).toBe('closed');
});

it('replies with one name stay visible, because their contents can differ', async () => {
  const trace = await traceOf({
    'main.cjs': `const { fork } = require('node:child_process');
      const { once } = require('node:events');
      const nodes = [0, 1].map(() => fork(__dirname + '/node.cjs'));
      Promise.all(nodes.map((node) => once(node, 'message'))).then(async ([[a], [b]]) => {
        await require('./call.cjs')(a, 'order', [b, a]);
        for (const node of nodes) node.disconnect();
      });`,
    'call.cjs': `module.exports = (port, method, params) =>
      fetch('http://127.0.0.1:' + port, { method: 'POST', body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) })
        .then((response) => response.text());`,
    'node.cjs': `const server = require('node:http').createServer(async (request, response) => {
        const [next, ...rest] = (await require('node:stream/consumers').json(request)).params;
        if (next) await require('./call.cjs')(next, 'prepare', rest);
        response.end(JSON.stringify({ jsonrpc: '2.0', id: 1, result: 17 }));
      }).listen(0, '127.0.0.1', () => process.send(server.address().port));
      process.on('disconnect', () => process.exit());`,
  });
  const replies = diagramOf(trace).names.filter(({ isReply }) => isReply);
  expect(replies.map(({ text, isHidden }) => [text, isHidden])).toEqual([
    ['result for prepare', false],
    ['result for order', false],
  ]);
});
