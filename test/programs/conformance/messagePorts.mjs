// Promises that a port delivers its messages once, in order and before close, however they are received.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { receiveMessageOnPort } from 'node:worker_threads';
import { check, inOrder, range } from './parts/checks.mjs';

function channelWith(messages) {
  const channel = new MessageChannel();
  for (const message of messages) channel.port2.postMessage(message);
  return channel;
}

check('messages wait for a listener, and come before close', async () => {
  const { port1, port2 } = channelWith(range(10));
  await sleep(2);
  const step = inOrder('messages of a port', [...range(10), 'close']);
  port1.on('message', step).on('close', () => step('close'));
  port2.close();
});

check('receiveMessageOnPort takes the next message, also within a listener', async () => {
  const { port1, port2 } = channelWith(range(7));
  const step = inOrder('messages taken in both ways', range(7));
  step(receiveMessageOnPort(port1).message);
  port1.on('message', (message) => {
    step(message);
    step(receiveMessageOnPort(port1)?.message);
  });
  port2.close();
});

check('a transferred port takes its unread messages along', async () => {
  const inner = channelWith(range(4));
  const outer = new MessageChannel();
  const step = inOrder('messages of a transferred port', range(5));
  inner.port1.once('message', (message) => {
    step(message);
    outer.port2.postMessage(inner.port1, [inner.port1]);
    inner.port2.postMessage(4);
  });
  const [moved] = await once(outer.port1, 'message');
  moved.on('message', step);
  inner.port2.close();
});

check('a broadcast reaches each listener in order', async () => {
  const sender = new BroadcastChannel('conformance');
  for (const name of ['first', 'second']) {
    const step = inOrder(`broadcasts to the ${name} listener`, range(3));
    const listener = new BroadcastChannel('conformance');
    listener.onmessage = ({ data }) => {
      step(data);
      if (data === 2) listener.close();
    };
  }
  for (const index of range(3)) sender.postMessage(index);
  sender.close();
});

check('a message is a copy from the time of sending', async () => {
  const value = { count: 1 };
  const { port1 } = channelWith([value]);
  value.count++;
  assert.deepEqual(await once(port1, 'message'), [{ count: 1 }]);
});
