// The first picture of programs with peers in one thread, or with children that are ended on purpose.

import { describe, expect, it } from 'vitest';
import { opensInMessages } from '../../../src/analysis/nodes/aboutMessages.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

/** In `arrows`, each port that the program has printed is replaced by its position. */
async function pictureOf(app: string) {
  const trace = await traceOfRun({ files: { 'app.cjs': app }, args: ['--level=full', 'app.cjs'] });
  const ports = Array.from(trace.events.name, (name) => trace.strings[name]!.trim()).filter((text) => /^\d+$/.test(text));
  const { graph, diagram } = arrangeTrace(trace, defaultDiagramOptions);
  const rowOf = (node: number) => graph.nodes[node]?.name.replace(/^app :(\d+)$/, (_, port) => `${ports.indexOf(port)}`);
  const arrows = new Set(Array.from(graph.messages.from, (from, at) => `${rowOf(from)}>${rowOf(graph.messages.to[at])}`));
  return { trace, ...diagram, arrows: [...arrows].sort() };
}

describe('the peers in one thread', () => {
  const ring = (count: number) => `const net = require('node:net');
    const servers = [];
    let open = ${count + 1};
    const call = (at) => net.connect(servers[at % ${count}].address().port, '127.0.0.1').end('ping')
      .on('close', () => --open || servers.forEach((server) => server.close())).resume();
    for (let at = 0; at < ${count}; at++) {
      servers.push(net.createServer((socket) => socket.resume()).listen(0, '127.0.0.1', () => console.log('' + servers[at].address().port)));
      setTimeout(() => call(at + 1), 20);
    }
    setTimeout(() => call(0), 20);`;

  it('have a row for each TCP server, and an unknown caller keeps that of the thread', async () => {
    const { arrows, trace } = await pictureOf(ring(3));
    expect([arrows, opensInMessages(trace)]).toEqual([['0>1', '1>2', '2>0', 'app.cjs>0'], true]);
  });

  it('keep their rows if a connection is first used for no known peer, and if the thread has a state', async () => {
    const { arrows } = await pictureOf(`const net = require('node:net');
      require('node:diagnostics_channel').channel('trace-concurrency').publish({ state: { phase: 1 } });
      const [servers, links] = [[], []];
      let open = 3;
      for (let at = 0; at < 3; at++) {
        const serve = (socket) => socket.once('data', () => links[at].end('pong')).on('close', () => --open || process.exit());
        servers.push(net.createServer(serve).listen(0, '127.0.0.1', () => console.log('' + servers[at].address().port)));
      }
      setImmediate(() => {
        for (let at = 0; at < 3; at++) (links[at] = net.connect(servers[(at + 1) % 3].address().port, '127.0.0.1')).write('ping');
      });`);
    expect(arrows).toEqual(['0>1', '1>2', '2>0']);
  });

  it('share a row if there are two servers', async () => {
    const { nodes, trace } = await pictureOf(ring(2));
    expect([nodes, opensInMessages(trace)]).toEqual([['app.cjs'], false]);
  });

  it.each([
    ['a timer', 'setTimeout(callAll, 20)'],
    ['a call', 'callAll()'],
  ])('get no arrows from %s that only the last server to listen starts', async (_, start) => {
    const { nodes } = await pictureOf(`const net = require('node:net');
      let [starting, open] = [3, 3];
      const callAll = () => servers.forEach((server) => net.connect(server.address().port, '127.0.0.1').end('ping')
        .on('close', () => --open || servers.forEach((each) => each.close())).resume());
      const servers = [0, 1, 2].map(() => net.createServer((socket) => socket.resume()).listen(0, '127.0.0.1', () => --starting || ${start}));`);
    expect(nodes).toEqual(['app.cjs']);
  });

  const datagrams = (targets: readonly number[]) => `const dgram = require('node:dgram');
    const sockets = [0, 1, 2].map(() => dgram.createSocket('udp4').bind(0, '127.0.0.1'));
    const calls = [${targets}];
    let open = calls.length;
    for (const socket of sockets)
      socket.on('message', (data, { port }) =>
        data.length === 4 ? socket.send('ok', port, '127.0.0.1') : --open || sockets.forEach((each) => each.close()));
    sockets[2].on('listening', () => {
      for (const socket of sockets) console.log('' + socket.address().port);
      calls.forEach((to, from) => sockets[from].send('ping', sockets[to].address().port, '127.0.0.1'));
    });`;

  it('have a row for each UDP socket, unless those are the clients of one server', async () => {
    expect((await pictureOf(datagrams([1, 2, 0]))).arrows).toEqual(['0>1', '0>2', '1>0', '1>2', '2>0', '2>1']);
    expect((await pictureOf(datagrams([2, 2]))).nodes).toEqual(['app.cjs']);
  });
});

it('a child that its parent kills is no fault, unless it is called afterwards', async () => {
  const app = (afterwards: string) => `const net = require('node:net');
    if (process.send) {
      const server = net.createServer().listen(0, '127.0.0.1', () => process.send({ type: 'ready', port: server.address().port }));
    } else {
      const child = require('node:child_process').fork(__filename);
      child.on('message', ({ port }) => child.on('exit', () => setTimeout(() => { ${afterwards} }, 300)).kill());
    }`;
  expect((await pictureOf(app(''))).faults).toEqual([]);
  expect((await pictureOf(app("net.connect(port, '127.0.0.1').on('error', () => {})"))).faults).toHaveLength(1);
});

it('a child that outlives a signal of its parent and then fails is a fault', async () => {
  const { faults } = await pictureOf(`if (process.send) {
      process.on('message', () => process.exit(3)).send({ type: 'ready' });
    } else {
      const child = require('node:child_process').fork(__filename);
      child.on('message', () => child.kill(0) && child.send({ type: 'job' })).on('exit', () => setTimeout(() => {}, 300));
    }`);
  expect(faults).toHaveLength(1);
});
