// MQTT with each quality of service. The worker also runs the broker, and the sender reaches it over a WebSocket.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { Aedes } from 'aedes';
import { connectAsync } from 'mqtt';
import { createWebSocketStream, WebSocketServer } from 'ws';
import { finished, host, isWorker, ready, startWorker, takeOrders, work } from './flows.mjs';

if (isWorker) {
  const broker = await Aedes.createBroker();
  const server = createServer(broker.handle).listen(0, host);
  const sockets = new WebSocketServer({ host, port: 0 }).on('connection', (socket) => broker.handle(createWebSocketStream(socket)));
  await Promise.all([once(server, 'listening'), once(sockets, 'listening')]);
  const client = await connectAsync(`mqtt://${host}:${server.address().port}`);
  client.on('message', (_topic, payload) => work(Number(payload)).then(finished));
  await client.subscribeAsync('orders/+', { qos: 2 });
  ready(sockets.address().port);
} else {
  const worker = await startWorker();
  const client = await connectAsync(`ws://${host}:${worker.address}`);
  await takeOrders((order) => client.publishAsync(`orders/${order}`, `${order}`, { qos: order % 3 })); // sends
  await worker.end();
}
