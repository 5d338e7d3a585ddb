// Sends over every transport. Prints the transport of each send, and the line that its own stack has for it.

import { fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import dgram from 'node:dgram';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import tls from 'node:tls';
import { isMainThread, parentPort, postMessageToThread, Worker } from 'node:worker_threads';

const host = '127.0.0.1';

function noted(transport, value = 'ping') {
  console.log(transport, /:(\d+):\d+\)?$/.exec(new Error().stack.split('\n')[2])[1]);
  return value;
}

async function listen(server) {
  await once(server.listen(0, host).unref(), 'listening');
  return server.address().port;
}

/** The first write waits for the connection. */
async function askTwice(transport, socket) {
  socket.write(noted(transport));
  await once(socket, 'data');
  socket.write(noted(transport));
  await once(socket, 'data');
  socket.end();
}

async function useThreads() {
  const { port1, port2 } = new MessageChannel();
  port1.postMessage(noted('messagePort'));
  await once(port2, 'message');
  const channels = [new BroadcastChannel('news'), new BroadcastChannel('news')];
  channels[0].postMessage(noted('broadcastChannel'));
  await once(channels[1], 'message');
  for (const channel of channels) channel.close();
  const worker = new Worker(import.meta.filename);
  worker.postMessage(noted('worker'));
  await once(worker, 'message');
  await postMessageToThread(worker.threadId, noted('workerMessage'));
  const child = fork(import.meta.filename, ['child'], { stdio: ['pipe', 'inherit', 'inherit', 'ipc'] });
  child.stdin.end(noted('pipe'));
  await once(child, 'message');
  child.send(noted('ipc'));
}

async function useSockets() {
  const answer = (transport) => (socket) => socket.on('data', () => socket.write(noted(transport)));
  await askTwice('tcp', net.connect(await listen(net.createServer(answer('tcp'))), host));
  const path = join(process.platform === 'win32' ? '\\\\.\\pipe' : tmpdir(), `lines${process.pid}`);
  const local = net.createServer(answer('unix')).listen(path);
  await askTwice('unix', net.connect(path));
  local.close();
  const [psk, cipher] = [Buffer.alloc(16, 1), { ciphers: 'PSK+HIGH', checkServerIdentity() {} }];
  const port = await listen(tls.createServer({ ...cipher, pskCallback: () => psk }, answer('tls')));
  await askTwice('tls', tls.connect({ ...cipher, host, port, pskCallback: () => ({ psk, identity: 'a' }) }));
  const udp = dgram.createSocket('udp4').bind(0, host);
  await once(udp, 'listening');
  const unbound = dgram.createSocket('udp4').unref();
  unbound.send(noted('udp'), udp.address().port, host);
  await once(udp, 'message');
  unbound.send([noted('udp')], udp.address().port, host);
  await once(udp, 'message');
  udp.close();
}

async function useHttp() {
  const url = `http://${host}:${await listen(http.createServer((_, response) => response.end(noted('http'))))}`;
  await (await fetch(noted('http', url))).text();
  (await once(http.get(noted('http', url), { agent: false }), 'response'))[0].resume();
  const server = http2.createServer().on('stream', (stream) => stream.respond(noted('http2', {}), { endStream: true }));
  const session = http2.connect(`http://${host}:${await listen(server)}`);
  await once(session.request(noted('http2', {})).resume(), 'close');
  await once(session.request(noted('http2', {})).resume(), 'close');
  session.close();
}

function acceptWebSocket({ headers }, socket) {
  const key = createHash('sha1').update(`${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64');
  const fields = `Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: ${key}`;
  socket.write(noted('http', `HTTP/1.1 101 Switching Protocols\r\n${fields}\r\n\r\n`));
  const [text, close] = [0x81, 0x88];
  socket.on('data', ([opcode]) => {
    if (opcode === close) socket.end(noted('websocket', Buffer.of(close, 0)));
    else socket.write(noted('websocket', Buffer.of(text, 0)));
  });
}

async function useWebSocket() {
  const port = await listen(http.createServer().on('upgrade', acceptWebSocket));
  const socket = new WebSocket(noted('http', `ws://${host}:${port}`));
  await once(socket, 'open');
  socket.send(noted('websocket'));
  await once(socket, 'message');
  socket.send(noted('websocket', Buffer.of(1)));
  await once(socket, 'message');
  socket.close(noted('websocket', 1000));
}

if (!isMainThread) {
  parentPort.on('message', () => parentPort.postMessage(noted('worker')));
  process.on('workerMessage', () => parentPort.close());
} else if (process.argv[2] === 'child') {
  process.stdin.on('data', () => process.send(noted('ipc')));
  await once(process, 'message');
} else {
  await useThreads();
  await useSockets();
  await useHttp();
  await useWebSocket();
}
