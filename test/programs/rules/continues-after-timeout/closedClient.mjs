// A loop goes on with a client that the program has closed, and catches its errors. Another error after the closing is unrelated.
import { once } from 'node:events';
import { unlink } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const server = createServer((peer) => peer.on('data', () => peer.write('$1\r\n1\r\n')).on('error', () => {}));
await once(server.listen(0, '127.0.0.1'), 'listening');
const socket = connect(server.address().port, '127.0.0.1');
await once(socket, 'connect');

function get() {
  if (socket.destroyed) return Promise.reject(new Error('The client is closed'));
  return new Promise((resolve) => socket.once('data', resolve).write('*2\r\n$3\r\nGET\r\n$1\r\nk\r\n'));
}

async function poll() {
  for (let round = 0; round < 3; round++) {
    try {
      await get();
    } catch {}
    server.emit('polled');
    await sleep(20);
  }
}

async function removePidFile() {
  try {
    await unlink('missing.pid');
  } catch {}
}

const polling = poll();
await once(server, 'polled');
socket.destroy(); // finds: continues-after-timeout: The shutdown closed the connection to Redis while poll still needed it.
await removePidFile();
await polling;
server.close();
