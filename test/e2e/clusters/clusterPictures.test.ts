// The first picture of programs with peers in one thread, a broker, or JSON-RPC. unit/recorded/clusterPictures.test.ts has further ones.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { keepsProcessOpen } from '../../../src/analysis/rules/keeps-process-open/rule.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record } from '../support/record.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

function projectOf(app: string): string {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), app);
  return cwd;
}

async function pictureOf(app: string) {
  const { trace } = loadTrace((await record(['--level=full', 'app.cjs'], { node: process.execPath, cwd: projectOf(app) })).trace);
  return { trace, ...arrangeTrace(trace, defaultDiagramOptions).diagram };
}

it('the TCP servers and UDP sockets of one thread have rows if they call each other', async () => {
  const { nodes } = await pictureOf(`const net = require('node:net'), dgram = require('node:dgram'), host = '127.0.0.1';
    const [servers, sockets] = [[], []];
    let open = 6;
    const got = () => --open || process.exit();
    for (let at = 0; at < 3; at++) {
      servers.push(net.createServer((socket) => socket.on('data', got)).listen(0, host));
      sockets.push(dgram.createSocket('udp4', got).bind(0, host));
      setTimeout(() => {
        net.connect(servers[(at + 1) % 3].address().port, host).write('ping');
        sockets[at].send('ping', sockets[(at + 1) % 3].address().port, host);
      }, 20);
    }`);
  expect(nodes.filter((name) => /^app :\d+$/.test(name)).length).toBe(6);
});

it('a result of JSON-RPC has the name and the color of its request', async () => {
  const { names } = await pictureOf(`const http = require('node:http');
    const server = http.createServer((request, response) => request.resume().on('end', () => response.end('{"jsonrpc":"2.0","id":1,"result":1}')));
    const call = (method, then) => http.request({ host: '127.0.0.1', port: server.address().port, method: 'POST', agent: false },
      (response) => response.resume().on('end', then)).end(JSON.stringify({ jsonrpc: '2.0', id: 1, method }));
    server.listen(0, '127.0.0.1', () => call('prepare', () => call('commit', () => server.close())));`);
  expect(names.filter(({ count }) => count > 0).map(({ text, label, hue }) => [text, label, hue])).toEqual([
    ['prepare', 'prepare', 5],
    ['result for prepare', 'result', 5],
    ['commit', 'commit', 1],
    ['result for commit', 'result', 1],
  ]);
});

it('the commands to Redis have names, and are hidden beside publications', async () => {
  const bulk = (...words: readonly string[]) => words.map((word) => `$${word.length}\r\n${word}\r\n`).join('');
  let subscriber: Socket | undefined;
  const broker = createServer((socket) =>
    socket.on('data', (data) => {
      if (data.includes('SUBSCRIBE')) subscriber = socket;
      if (data.includes('PUBLISH')) subscriber?.write(`*3\r\n${bulk('message', 'votes', 'for me')}`);
      socket.write(socket === subscriber ? `*3\r\n${bulk('subscribe', 'votes')}:1\r\n` : ':1\r\n');
    }),
  );
  onTestFinished(() => void broker.close());
  await once(broker.listen(0, '127.0.0.1'), 'listening');
  const namesOf = async (last: readonly string[]) => {
    const text = (...words: readonly string[]) => JSON.stringify(`*${words.length}\r\n${bulk(...words)}`);
    const { names } = await pictureOf(`const { once } = require('node:events');
      const [a, b] = [0, 1].map(() => require('node:net').connect(${(broker.address() as AddressInfo).port}, '127.0.0.1'));
      const ask = (socket, text) => (socket.write(text), once(socket, 'data'));
      Promise.all([once(a, 'connect'), once(b, 'connect')]).then(async () => {
        await ask(a, ${text('SUBSCRIBE', 'votes')});
        await ask(b, ${text('INCR', 'term')});
        await ask(b, ${text(...last)});
        a.end(), b.end();
      });`);
    return names.filter(({ text }) => text.includes('INCR')).map(({ text, isHidden }) => [text, isHidden]);
  };
  const expected = (isHidden: boolean) => ['Redis INCR', 'Redis INCR reply'].map((text) => [text, isHidden]);
  expect(await namesOf(['DEL', 'term'])).toEqual(expected(false));
  expect(await namesOf(['PUBLISH', 'votes', 'for me'])).toEqual(expected(true));
});

it.skipIf(process.platform === 'win32')('a command of a cluster is meant to stay open until Ctrl+C', async () => {
  const cwd = projectOf(`setInterval(() => {}, 100);
    setTimeout(() => process.kill(Number(process.argv[2]), 'SIGINT'), 1200);`);
  const args = [commandLine, 'run', '--quiet', '--level=full', '--out=run.ctrace', '--start', `"${process.execPath}" app.cjs $PPID`];
  await run(process.execPath, args, { cwd });
  const { trace } = loadTrace(join(cwd, 'run.ctrace'));
  const alone = { ...trace, threads: trace.threads.map((thread) => ({ ...thread, node: { ...thread.node!, start: -1 } })) };
  expect([alone, trace].map((each) => [...keepsProcessOpen.find(each)].length)).toEqual([1, 0]);
});

it('the panel is told how many messages were too fast for their stacks', async () => {
  const { trace, names } = await pictureOf(`const { port1, port2 } = new MessageChannel();
    function flood() { for (let at = 0; at < 3000; at++) port1.postMessage(at); }
    port2.on('message', (at) => at === 2999 && port2.close());
    flood();`);
  expect(names[0].count).toBeGreaterThan(0);
  expect((await sourceOfTrace(trace).diagram(defaultDiagramOptions)).unreadStacks).toBe(names[0].count);
});
