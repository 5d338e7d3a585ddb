// Forwards connections from its first argument to its second. Each is a port on the loopback address, or the path of a Unix socket.

import { connect, createServer } from 'node:net';

const [from, to] = process.argv
  .slice(2)
  .map((place) => (/^\d+$/.test(place) ? { host: '127.0.0.1', port: Number(place) } : { path: place }));
createServer((socket) => {
  const onward = connect(to);
  socket.on('error', () => onward.destroy());
  onward.on('error', () => socket.destroy());
  socket.pipe(onward).pipe(socket);
}).listen(from, () => console.log('ready'));
