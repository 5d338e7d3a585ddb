// Talks to a server of `ws` with its own client, and with that of Node.js.
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { WebSocket as Client, WebSocketServer } from 'ws';
import { credentials } from './certificate.mjs';

process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';
const server = credentials ? https.createServer(credentials) : http.createServer((_, response) => response.end());
new WebSocketServer({ server }).on('connection', (socket) =>
  socket.on('message', (data) => socket.send(JSON.stringify({ type: `${JSON.parse(data).type}Reply`, text: 'hunter' }))),
);
await once(server.listen(0, '127.0.0.1'), 'listening');

for (const [type, Socket] of Object.entries({ fromWs: Client, fromNode: WebSocket })) {
  const socket = new Socket(`${credentials ? 'wss' : 'ws'}://127.0.0.1:${server.address().port}/chat?token=hunter`);
  await once(socket, 'open');
  for (const size of [1, 50, 20_000]) {
    socket.send(JSON.stringify({ type, text: 'hünter hunter'.repeat(size) }));
    await once(socket, 'message');
  }
  socket.close();
  await once(socket, 'close');
}
server.close();
