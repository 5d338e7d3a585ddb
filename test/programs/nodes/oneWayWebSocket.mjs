// A worker opens a WebSocket with node:http, sends two messages, and ends with its connection open. The server never writes again.
import { once } from 'node:events';
import http from 'node:http';
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const host = '127.0.0.1';
const frame = (text) => Buffer.from([0x81, text.length, ...Buffer.from(text)]);

if (isMainThread) {
  const server = http.createServer().on('upgrade', (_request, socket) => {
    socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
    socket.on('data', (bytes) => bytes.includes('commit') && worker.terminate().then(() => process.exit()));
  });
  await once(server.listen(0, host), 'listening');
  const worker = new Worker(import.meta.filename, { workerData: server.address().port });
} else {
  const request = http.get({ host, port: workerData, headers: { Connection: 'Upgrade', Upgrade: 'websocket' } });
  const [, socket] = await once(request, 'upgrade');
  await new Promise((resolve) => socket.write(frame('{"type":"propose"}'), resolve));
  socket.write(frame('{"type":"commit"}'));
  setInterval(() => {}, 1000);
}
