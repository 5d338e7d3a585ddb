// Methods that answer with many items.

import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { test } from 'node:test';
import { RpcError } from '../src/contract.ts';
import { startClient, startNetwork, startServer } from './support/service.ts';

test('a stream delivers all items in order, then ends', async (t) => {
  const client = startClient(t, (await startServer(t)).port);
  const numbers: number[] = [];
  for await (const number of client.count(1000)) numbers.push(number);
  assert.deepEqual(
    numbers,
    Array.from({ length: 1000 }, (_, index) => index + 1),
  );
});

test('a reader that leaves early ends the method on the server', async (t) => {
  const ended = Promise.withResolvers<void>();
  const server = await startServer(t, {
    async *count() {
      try {
        for (let number = 1; number <= 100_000; number++) yield number;
      } finally {
        ended.resolve();
      }
    },
  });
  for await (const _number of startClient(t, server.port).count(0)) break;
  await ended.promise;
});

test('a reader that leaves early causes no mark of a late answer', async (t) => {
  const marks: unknown[] = [];
  const collect = (annotation: unknown) => marks.push(Object(annotation).mark);
  subscribe('trace-concurrency', collect);
  t.after(() => unsubscribe('trace-concurrency', collect));
  const client = startClient(t, (await startServer(t)).port);
  for await (const _number of client.count(100_000)) break;
  for (const text of ['follows the cancellation', 'follows its confirmation']) await client.read(text);
  assert.deepEqual(marks.filter(Boolean), []);
});

test('an error after some items arrives after these items', async (t) => {
  const server = await startServer(t, {
    async *count() {
      yield 1;
      throw new RpcError('notFound', 'There is no 2');
    },
  });
  const numbers: number[] = [];
  await assert.rejects(
    async () => {
      for await (const number of startClient(t, server.port).count(2)) numbers.push(number);
    },
    { code: 'notFound' },
  );
  assert.deepEqual(numbers, [1]);
});

test('a lost connection ends a stream at both ends, because items may be missing', async (t) => {
  const ended = Promise.withResolvers<void>();
  const server = await startServer(t, {
    async *count() {
      try {
        for (let number = 1; number <= 100_000; number++) yield number;
      } finally {
        ended.resolve();
      }
    },
  });
  const network = await startNetwork(t, server.port);
  await assert.rejects(
    async () => {
      let starts = 0;
      for await (const number of startClient(t, network.port).count(0)) {
        if (number !== 1) continue;
        starts += 1;
        assert.equal(starts, 1);
        network.reset();
      }
    },
    { code: 'connectionLost' },
  );
  await ended.promise;
});
