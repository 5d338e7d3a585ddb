// A server of ws, with a client of ws that compresses and one of Node.js. The orders from 100 on have payloads of equal length.

import { once } from 'node:events';
import { WebSocket as PackageSocket, WebSocketServer } from 'ws';
import { finished, host, isWorker, ready, startWorker, takeOrders, work } from './flows.mjs';

if (isWorker) {
  async function onOrder(data) {
    await work(Number(data));
    finished();
  }
  const server = new WebSocketServer({ host, port: 0, perMessageDeflate: true });
  await once(
    server.on('connection', (socket) => socket.on('message', onOrder)),
    'listening',
  );
  ready(server.address().port);
} else {
  const worker = await startWorker();
  const url = `ws://${host}:${worker.address}/rooms/17?ticket=1`;
  const sockets = [new PackageSocket(url, { perMessageDeflate: { threshold: 0 } }), new WebSocket(url)];
  await Promise.all(sockets.map((socket) => once(socket, 'open')));
  await takeOrders((order) => sockets[order % 2].send(order % 3 === 0 ? Buffer.from(`${order}`) : `${order}`)); // sends
  await worker.end();
}
