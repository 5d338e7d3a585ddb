// Socket.IO. The orders from 100 on ask for an acknowledgment.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { finished, host, isWorker, ready, startWorker, takeOrders, work } from './flows.mjs';

if (isWorker) {
  const server = createServer();
  async function onOrder({ order }, acknowledge) {
    await work(order);
    acknowledge?.();
    finished();
  }
  new Server(server).on('connection', (socket) => socket.on('order', onOrder));
  await once(server.listen(0, host), 'listening');
  ready(server.address().port);
} else {
  const worker = await startWorker();
  const socket = io(`ws://${host}:${worker.address}`, { transports: ['websocket'] });
  await once(socket, 'connect');
  await takeOrders(async (order) => {
    if (order < 100)
      socket.emit('order', { order }); // sends
    else await socket.emitWithAck('order', { order }); // sends
  });
  await worker.end();
}
