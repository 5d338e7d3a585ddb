// Listeners of WebSockets whose first promise is rejected. Some catch that error.

import { once } from 'node:events';
import { WebSocket, WebSocketServer } from 'ws';

const host = '127.0.0.1';
const ignore = () => {};
const reject = async () => {
  await null;
  throw new Error('rejected');
};
const listeners = {
  '/caught': () => void reject().catch(ignore),
  '/caughtLater': () => void reject().then(ignore).catch(ignore),
  '/caughtAtOnce': () => void Promise.reject(new Error('rejected')).catch(ignore),
  '/untilClosed': (socket) => void new Promise((_, fail) => socket.once('close', fail)).catch(ignore),
  '/passedOn': () => void reject().then(ignore),
  '/afterValue': reject,
  '/afterThenable': async () => {
    // biome-ignore lint/suspicious/noThenProperty: the queries of many clients are thenables
    await { then: (resolve) => resolve() };
    throw new Error('rejected');
  },
};
process.on('unhandledRejection', ignore);

const server = new WebSocketServer({ host, port: 0 }).on('connection', (socket, { url }) =>
  socket.on('message', () => {
    socket.close();
    listeners[url](socket);
  }),
);
await once(server, 'listening');
for (const path of Object.keys(listeners)) {
  const socket = new WebSocket(`ws://${host}:${server.address().port}${path}`);
  socket.on('open', () => socket.send('x'));
  await once(socket, 'close');
}
server.close();
