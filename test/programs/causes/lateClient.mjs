// The server is idle until its client has slept and connects. It then works, so its end is the last thing that the run waits for.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const [transport, role] = process.argv.slice(2);
const createServer = { http: http.createServer, http2: http2.createServer }[transport] ?? net.createServer;

async function work() {
  await sleep(300);
  process.exit();
}

function serve() {
  const server = createServer();
  server.on('connection', (socket) => {
    if (createServer === net.createServer) socket.resume();
    work();
  });
  const address = transport === 'unix' ? { path: `${tmpdir()}/late-client-${process.pid}.sock` } : { host: '127.0.0.1', port: 0 };
  process.on('exit', () => server.close());
  server.listen(address, () => process.send(address.path ? address : { ...address, port: server.address().port }));
}

async function connectLate(address) {
  await sleep(150);
  if (transport === 'http') return http.get(address);
  if (transport !== 'http2') return net.connect(address).end('hello');
  const session = http2.connect(`http://${address.host}:${address.port}`);
  return session.on('error', () => {}).request();
}

if (role === 'server') serve();
else {
  const server = fork(import.meta.filename, [transport, 'server']);
  const [address] = await once(server, 'message');
  const connection = await connectLate(address);
  connection.on('error', () => {});
  await once(server, 'exit');
  process.exit();
}
