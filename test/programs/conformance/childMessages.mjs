// Promises that messages between a parent and a forked child keep their order, also around a socket that is passed along.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { check, inOrder, range, readAll } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

function echo(message, socket) {
  socket?.resume().end('from the child');
  if (message === 'last') process.send(message, () => process.disconnect());
  else process.send(message);
}

async function talk(serialization) {
  const [client, accepted] = await socketPair({ pauseOnConnect: true });
  const child = fork(import.meta.filename, ['child'], { serialization });
  // Node.js unreferences the channel after a write that had to wait. The parent could then end before it has read everything.
  child.channel.ref();
  const step = inOrder(`${serialization} messages`, [...range(5), 'large', 'socket', 'last']);
  child.on('message', (message) => step(message.name ?? message));
  for (const index of range(5)) child.send(index);
  child.send({ name: 'large', text: 'x'.repeat(300_000) });
  child.send('socket', accepted);
  child.send('last');
  const [text, exit] = await Promise.all([readAll(client.resume()), once(child, 'exit'), once(child, 'disconnect')]);
  assert.deepEqual([String(text), exit], ['from the child', [7, null]]);
}

if (process.argv[2] === 'child') {
  process.exitCode = 7;
  process.on('message', echo);
} else {
  for (const serialization of ['json', 'advanced']) check(`a child answers ${serialization} messages`, () => talk(serialization));
}
