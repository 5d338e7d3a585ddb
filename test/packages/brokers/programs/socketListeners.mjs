// Listeners of WebSockets that end in each way. The server sends each message back, and everything is printed that a tracer could change.

import { once } from 'node:events';
import { WebSocket as PackageSocket, WebSocketServer } from 'ws';

const host = '127.0.0.1';
const secret = ['hu', 'sh'].join('');
const reject = async () => {
  await null;
  throw new Error('rejected');
};
const listeners = {
  '/returns': () => void Promise.resolve().then(() => console.log('reaction', new Error().stack)),
  '/signals': () => void Promise.withResolvers(),
  '/rejects': () => void reject(),
  '/throws': () => {
    throw new Error('thrown');
  },
};
for (const event of ['uncaughtException', 'unhandledRejection']) process.on(event, (error) => console.log(event, error.stack));

const server = new WebSocketServer({ host, port: 0 }).on('connection', (socket, { url }) =>
  socket.on('message', (data) => {
    socket.send(data);
    listeners[url.split('?')[0]]();
  }),
);
await once(server, 'listening');
for (const [at, path] of Object.keys(listeners).entries()) {
  const socket = new (at % 2 === 0 ? WebSocket : PackageSocket)(`ws://${host}:${server.address().port}${path}?ticket=${secret}`);
  socket.onopen = () => {
    if (socket instanceof PackageSocket) socket.send(secret, { fin: false });
    socket.send(secret);
  };
  await once(socket, 'message');
}
process.exit();
