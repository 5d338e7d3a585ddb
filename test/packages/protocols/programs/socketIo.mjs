// A chat over Socket.IO that starts with polling, and continues on a WebSocket.
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { credentials } from './certificate.mjs';

const server = credentials ? https.createServer(credentials) : http.createServer();
const chat = new Server(server);
chat.of('/room').on('connection', (socket) => {
  socket.emit('welcome', 'hunter');
  socket.on('chat message', (text, answer) => answer(text));
  socket.on('upload', () => socket.emit('stored', { type: 'hunter' }));
});
await once(server.listen(0, '127.0.0.1'), 'listening');

const client = io(`${credentials ? 'https' : 'http'}://127.0.0.1:${server.address().port}/room`, { rejectUnauthorized: false });
await Promise.all([once(client, 'welcome'), once(client.io.engine, 'upgrade')]);
await client.emitWithAck('chat message', 'hunter');
client.emit('upload', Buffer.from('{"type":"hunter"}'));
await once(client, 'stored');
client.close();
await chat.close();
