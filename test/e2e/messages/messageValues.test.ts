// The values and names of messages that pass through a broker, a serializer or an `await`.

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** Of the named messages that have both ends. */
async function labelsOf(app: string, files: Readonly<Record<string, string>> = {}): Promise<readonly string[]> {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries({ 'app.cjs': app, ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const ended = await record(['--level=full', '--message-fields=term', 'app.cjs'], { node: process.execPath, cwd });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  const lines = Array.from(exportNdjson(loadTrace(ended.trace).trace), (line) => JSON.parse(line));
  return lines.flatMap(({ type, reason, name, label }) => (type === 'message' && reason === 'none' && name ? (label ?? name) : []));
}

it('a message that is sent after an await is named after the caller before it', async () => {
  const labels = await labelsOf(`const { port1, port2 } = new MessageChannel();
    async function forward(bytes) {
      await null;
      port1.postMessage(bytes);
    }
    function greet() { forward(Buffer.of(1)); }
    function leave() { forward(Buffer.of(2)); }
    port2.on('message', ([code]) => code === 2 && port2.close());
    greet();
    leave();`);
  expect(labels).toEqual(['greet', 'leave']);
});

it('a publication has its values, and is linked although it is the first command of its connection', async () => {
  const list = (...words: readonly string[]) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
  const payload = '{"type":"vote","term":4}';
  let subscriber: Socket | undefined;
  const broker = createServer((socket) =>
    socket.once('data', () => {
      subscriber?.end(list('message', 'all', payload));
      if (subscriber) socket.end(':1\r\n');
      else socket.write(list('subscribe', 'all', '1'));
      subscriber = socket;
    }),
  );
  onTestFinished(() => void broker.close());
  await once(broker.listen(0, '127.0.0.1'), 'listening');
  const labels =
    await labelsOf(`const open = () => require('node:net').connect(${(broker.address() as AddressInfo).port}, '127.0.0.1').resume();
    open().once('data', () => open().write(${JSON.stringify(list('PUBLISH', 'all', payload))})).write(${JSON.stringify(list('SUBSCRIBE', 'all'))});`);
  expect(labels).toEqual(['vote(4)']);
});

it('a call of gRPC and its answer have the values of their objects', async () => {
  // It stands in for the package, with the files and methods that the tracer observes.
  const grpc = {
    'client-interceptors': `class Call { methodDefinition = {}; sendMessageWithContext(_, { term }) { this.call.sendMessageWithContext(_, Buffer.of(term)) } }
      exports.getInterceptingCall = (call) => Object.assign(new Call(), { call });`,
    'resolving-call': `exports.ResolvingCall = class { method = '/Raft/Ask';
      sendMessageWithContext(_, [byte]) { setImmediate(() => this.child.sendMessageWithContext(_, Buffer.of(0, 0, 0, 0, 1, byte))) } }`,
    'subchannel-call': 'exports.Http2SubchannelCall = class { sendMessageWithContext(_, bytes) { this.http2Stream.end(bytes) } }',
    'server-interceptors': `exports.BaseServerInterceptingCall = class { handler = { type: 'unary' }; sendMessage() { this.stream.end('x') } }`,
    'status-builder': '',
  };
  const labels = await labelsOf(
    `const http2 = require('node:http2'), { assign } = Object;
    const grpc = assign({}, ...${JSON.stringify(Object.keys(grpc))}.map((name) => require('@grpc/grpc-js/build/src/' + name)));
    const server = http2.createServer().on('stream', (stream) => stream.resume().on('end', () => {
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 })).respond({}, { waitForTrailers: true });
      assign(new grpc.BaseServerInterceptingCall(), { stream }).sendMessage({ term: 3 });
    })).listen(0, '127.0.0.1', () => http2.connect('http://127.0.0.1:' + server.address().port, (session) => {
      const http2Stream = session.request({ ':method': 'POST', ':path': '/Raft/Ask', 'content-type': 'application/grpc' });
      http2Stream.resume().on('close', () => (session.close(), server.close()));
      const child = assign(new grpc.Http2SubchannelCall(), { http2Stream });
      grpc.getInterceptingCall(assign(new grpc.ResolvingCall(), { child })).sendMessageWithContext({}, { term: 2 });
    }));`,
    Object.fromEntries(Object.entries(grpc).map(([name, text]) => [`node_modules/@grpc/grpc-js/build/src/${name}.js`, text])),
  );
  expect(labels).toEqual(['Ask(2)', 'OK for Ask(3)']);
});
