// A token goes from one child to the other, back, and is dropped. Their parent kills them after a while.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

async function passTokens(socket) {
  for await (const line of createInterface({ input: socket })) {
    await sleep(1);
    if (port === undefined) socket.write(`${line}\n`);
    else process.send({ type: 'dropped' });
  }
}

const [role, port] = process.argv.slice(2);
if (role === undefined) {
  const startMs = performance.now();
  const children = [fork(import.meta.filename, ['first'])];
  const [{ address }] = await once(children[0], 'message');
  children.push(fork(import.meta.filename, ['second', address.port]));
  await once(children[1], 'message');
  // That is longer than any pause so far, however busy the machine is.
  await sleep(1100 + 2 * (performance.now() - startMs));
  for (const child of children) child.kill('SIGKILL');
} else if (role === 'first') {
  const server = createServer(passTokens).listen(0, '127.0.0.1', () => process.send({ type: 'ready', address: server.address() }));
  await once(process, 'never');
} else {
  const socket = connect(Number(port), '127.0.0.1');
  socket.write('{"type":"token"}\n');
  await passTokens(socket);
}
