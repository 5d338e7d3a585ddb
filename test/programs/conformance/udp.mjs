// Promises that UDP on loopback delivers a few small datagrams whole, once and with their sender, and none after close.
import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { on, once } from 'node:events';
import { check, inOrder, never, range } from './parts/checks.mjs';

const host = '127.0.0.1';

async function bound() {
  const socket = createSocket('udp4');
  await once(socket.bind(0, host), 'listening');
  return socket;
}

check('datagrams keep their bounds, and send callbacks their order', async () => {
  const [sender, receiver] = await Promise.all([bound(), bound()]);
  await new Promise((resolve) => sender.connect(receiver.address().port, host, resolve));
  const sent = inOrder('send callbacks', range(8));
  const texts = range(8).map((index) => String(index).repeat(index + 1));
  const received = [];
  const sends = texts.map((text, index) => new Promise((resolve) => sender.send(text, () => resolve(sent(index)))));
  for await (const [message, { port, size }] of on(receiver, 'message')) {
    assert.deepEqual([port, size], [sender.address().port, message.length]);
    if (received.push(String(message)) === texts.length) break;
  }
  assert.deepEqual(received.sort(), texts);
  await Promise.all(sends);
  await Promise.all([once(sender.close(), 'close'), once(receiver.close(), 'close')]);
});

check('no datagram comes after close', async () => {
  const socket = await bound();
  for (const _ of range(3)) socket.send('x', socket.address().port, host);
  socket.once('message', () => socket.close().on('message', never('a datagram came after close')));
  await once(socket, 'close');
});
