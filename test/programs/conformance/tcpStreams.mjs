// Promises that a TCP socket delivers its bytes once and in order, and none while paused or after its end.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { assertBytes, check, closed, inOrder, listen, never, pattern, range, readAll } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

check('small writes and their callbacks keep their order', async () => {
  const [client, accepted] = await socketPair({ noDelay: true });
  const written = inOrder('write callbacks', [...range(12), 'finish']);
  const events = inOrder('events of the receiver', ['end', 'close']);
  accepted.on('end', () => events('end')).on('close', () => events('close'));
  const received = readAll(accepted);
  for (const index of range(12)) {
    client.write(`${index},`, () => written(index));
    if (index % 3 === 0) await (index % 2 ? sleep(1) : setImmediate());
  }
  client.resume().end(() => written('finish'));
  assert.equal(String(await received), `${range(12)},`);
  accepted.on('data', never('data came after the end'));
});

check('large writes arrive whole under back-pressure', async () => {
  const [client, accepted] = await socketPair();
  const bytes = pattern(6 << 20);
  const written = inOrder('callbacks of large writes', ['large', 'small']);
  const isFlushed = client.write(bytes.subarray(0, -10), () => written('large'));
  const drained = isFlushed || once(client, 'drain');
  const received = sleep(5).then(() => readAll(accepted));
  await drained;
  assert.equal(client.writableLength, 0);
  client.resume().end(bytes.subarray(-10), () => written('small'));
  assertBytes(await received, bytes);
});

check('a paused socket emits no data, and loses none', async () => {
  const [client, accepted] = await socketPair();
  let isPaused = false;
  accepted.on('data', () => {
    assert.ok(!isPaused, 'data came while the socket was paused');
    isPaused = true;
    accepted.pause();
    setTimeout(() => {
      isPaused = false;
      accepted.resume();
    }, 2);
  });
  client.resume().end(pattern(300_000));
  assertBytes(await readAll(accepted), pattern(300_000));
});

check('a destroyed socket emits nothing but close', async () => {
  const [client, accepted] = await socketPair();
  client.on('error', () => {}).resume().end(pattern(300_000));
  await new Promise((resolve) => accepted.once('data', () => resolve(accepted.destroy())));
  accepted.on('data', never('data came after destroy')).on('end', never('end came after destroy'));
  await Promise.all([closed(accepted), closed(client)]);
});

check('a half-open socket still writes', async () => {
  const [client, accepted] = await socketPair({ allowHalfOpen: true });
  client.end('question');
  assert.equal(String(await readAll(accepted)), 'question');
  await sleep(3);
  accepted.end('answer');
  assert.equal(String(await readAll(client)), 'answer');
});

check('a buffer of the caller holds the bytes of its own callback', async () => {
  const server = createServer((socket) => socket.resume().end(pattern(5000)));
  const chunks = [];
  const onread = { buffer: Buffer.alloc(1024), callback: (length, buffer) => chunks.push(Buffer.from(buffer.subarray(0, length))) };
  await once(connect({ host: '127.0.0.1', port: await listen(server), onread }), 'close');
  assertBytes(Buffer.concat(chunks), pattern(5000));
  server.close();
});
