// Uses one object of each kind whose private parts the tracer reads.

const { spawn } = require('node:child_process');
const dgram = require('node:dgram');
const { once } = require('node:events');
const http = require('node:http');
const http2 = require('node:http2');
const { PassThrough } = require('node:stream');
const { test } = require('node:test');
const { Worker } = require('node:worker_threads');

async function withServer(server, use) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await use(`http://127.0.0.1:${server.address().port}/`);
  server.close();
}

test('each part', async () => {
  new BroadcastChannel('parts').close();
  new ReadableStream().getReader();
  new PassThrough().end();
  const socket = dgram.createSocket('udp4');
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  socket.close();
  await new Worker('', { eval: true }).terminate();
  await once(spawn(process.execPath, ['--version']), 'close');
  await withServer(http.createServer((_, response) => response.end()), async (url) => {
    const [response] = await once(http.get(url, { agent: false }), 'response');
    await response.toArray();
    await (await fetch(url)).text();
  });
  await withServer(http2.createServer((_, response) => response.end()), async (url) => {
    const session = http2.connect(url);
    await session.request().end().toArray();
    session.close();
  });
});
