// Too much to do: for the server, or for the reader of a stream.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encode } from '../src/protocol.ts';
import { maxBufferedItems } from '../src/stream.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { connectRaw, frame } from './support/rawClient.ts';
import { startClient, startServer, startWrongServer } from './support/service.ts';

test('a full server refuses a call without running it', async (t) => {
  const inputs: string[] = [];
  const never = new Promise<never>(() => {});
  const server = await startServer(
    t,
    {
      write(text) {
        inputs.push(text);
        return never;
      },
    },
    { maxCalls: 1 },
  );
  const client = await connectRaw(t, server.port);
  client.write(frame({ kind: 'call', id: 1, method: 'write', input: 'first' }));
  client.write(frame({ kind: 'call', id: 2, method: 'write', input: 'second' }));
  assert.deepEqual(await client.nextMessage(), {
    kind: 'error',
    id: 2,
    code: 'resourceExhausted',
    message: 'The server has too many calls',
  });
  assert.deepEqual(inputs, ['first']);
});

test('a client repeats a call that was refused', async (t) => {
  useFakeClock(t);
  let arrivals = 0;
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind !== 'call') return;
    arrivals += 1;
    if (arrivals === 1) channel.send(encode({ kind: 'error', id: message.id, code: 'resourceExhausted', message: 'Full' }));
    else channel.send(encode({ kind: 'result', id: message.id, output: { text: 'done' } }));
  });
  assert.deepEqual(await startClient(t, port).write(''), { text: 'done' });
});

test('a call that was refused gets a new id, so that it is not taken for one whose answer is forgotten', async (t) => {
  useFakeClock(t);
  const ids: number[] = [];
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind !== 'call') return;
    ids.push(message.id);
    if (ids.length === 1) channel.send(encode({ kind: 'error', id: message.id, code: 'resourceExhausted', message: 'Full' }));
    else channel.send(encode({ kind: 'result', id: message.id, output: { text: 'done' } }));
  });
  const client = startClient(t, port);
  await Promise.all([client.write('refused first'), client.write('')]);
  assert.deepEqual(ids, [1, 2, 3]);
});

test('a server that refuses everything gets few retries, however many clients call it', async (t) => {
  useFakeClock(t);
  let arrivals = 0;
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind !== 'call') return;
    arrivals += 1;
    channel.send(encode({ kind: 'error', id: message.id, code: 'resourceExhausted', message: 'Full' }));
  });
  const client = startClient(t, port);
  const calls = Array.from({ length: 200 }, () => client.write(''));
  for (const { status } of await Promise.allSettled(calls)) assert.equal(status, 'rejected');
  assert.ok(arrivals > 200 && arrivals <= 200 * 1.1 + 10, `${arrivals} arrivals`);
});

test('a slow reader stops the stream at its source', async (t) => {
  let produced = 0;
  const server = await startServer(t, {
    async *count() {
      while (produced < 10_000) yield ++produced;
    },
  });
  const client = startClient(t, server.port);
  let last = 0;
  for await (const number of client.count(0)) {
    // Other calls pass the stream, and this one proves that the server had the time to produce more.
    await client.read('');
    assert.ok(produced <= number + maxBufferedItems, `${produced} produced, ${number} read`);
    last = number;
    if (number === 100) break;
  }
  assert.equal(last, 100);
});

test('a client that does not read its answers gets no further calls done', async (t) => {
  const calls = 200;
  let runs = 0;
  const server = await startServer(t, {
    async read() {
      runs += 1;
      return { text: 'x'.repeat(500_000) };
    },
  });
  const client = await connectRaw(t, server.port);
  const observer = startClient(t, server.port);
  client.pause();
  for (let id = 1; id <= calls; id++) {
    client.write(frame({ kind: 'call', id, method: 'read', input: '' }));
    // An answer to another client proves that the server had the time to read this call.
    await observer.write('');
  }
  assert.ok(runs < calls, `${runs} runs`);
  client.resume();
  for (let id = 1; id <= calls; id++) await client.nextMessage();
  assert.equal(runs, calls);
});

test('a client that never reads its answers is disconnected', async (t) => {
  useFakeClock(t);
  const ended = Promise.withResolvers<void>();
  const server = await startServer(
    t,
    {
      read: async () => ({ text: 'x'.repeat(500_000) }),
      async *count(_last, { signal }) {
        signal.addEventListener('abort', () => ended.resolve());
        await ended.promise;
      },
    },
    { heartbeatMs: 20 },
  );
  const client = await connectRaw(t, server.port);
  client.pause();
  client.write(frame({ kind: 'call', id: 1, method: 'count', input: 0, credits: 1 }));
  for (let id = 2; id <= 50; id++) client.write(frame({ kind: 'call', id, method: 'read', input: '' }));
  await ended.promise;
});

test('a stream whose reader has left makes room for other calls, even if it waits for news', async (t) => {
  const started = Promise.withResolvers<void>();
  const server = await startServer(
    t,
    {
      async *count() {
        started.resolve();
        await new Promise(() => {});
      },
    },
    { maxCalls: 1 },
  );
  const client = startClient(t, server.port);
  const reader = new AbortController();
  const reading = client.count(0, { signal: reader.signal })[Symbol.asyncIterator]().next();
  await started.promise;
  reader.abort();
  await assert.rejects(reading, { code: 'cancelled' });
  assert.deepEqual(await client.write('next'), { text: 'next' });
});
