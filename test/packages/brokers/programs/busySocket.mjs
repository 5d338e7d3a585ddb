// 3,000 messages on one WebSocket, of which the last one fails.

import { once } from 'node:events';
import { WebSocket, WebSocketServer } from 'ws';

const count = 3000;
let received = 0;
process.on('unhandledRejection', () => setImmediate(process.exit));
const server = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', (socket) =>
  socket.on('message', async () => {
    if (++received === count) throw new Error('last');
  }),
);
await once(server, 'listening');
const client = new WebSocket(`ws://127.0.0.1:${server.address().port}`);
await once(client, 'open');
for (let at = 0; at < count; at++) client.send('');
