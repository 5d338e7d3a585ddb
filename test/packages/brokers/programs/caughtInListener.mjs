// Listeners of WebSockets whose first promise is rejected. Some catch that error.

import { once } from 'node:events';
import { WebSocket, WebSocketServer } from 'ws';

const host = '127.0.0.1';
const ignore = () => {};
const reject = async () => {
  await null;
  throw new Error('rejected');
};
const closing = (socket) => new Promise((_, fail) => socket.once('close', fail));
const listeners = {
  '/caught': (socket) => void closing(socket).catch(ignore),
  '/caughtLater': (socket) => void closing(socket).then(ignore).catch(ignore),
  '/passedOn': (socket) => void closing(socket).then(ignore),
  '/loggedError': () => void reject().catch(ignore),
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
