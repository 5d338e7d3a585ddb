// Servers with another state machine than the key-value store.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { Client } from '../src/client.ts';
import { Store } from '../src/kv/store.ts';
import { serveHttp } from '../src/network/http.ts';
import { startServer } from '../src/server.ts';
import type { StateMachine, Synchronous } from '../src/stateMachine.ts';
import { findFreeAddresses } from './support/freeAddresses.ts';
import { LocalCluster } from './support/localCluster.ts';

class List implements StateMachine<unknown, unknown[], unknown[]> {
  #items: unknown[] = [];

  apply(item: unknown): unknown[] {
    if (item === 'bad') throw new RangeError('bad item');
    this.#items.push(item);
    return this.#items;
  }

  read(index: number): unknown {
    return this.#items[index];
  }

  snapshot(): unknown[] {
    return this.#items;
  }

  restore(items: unknown[]): void {
    this.#items = items;
  }
}

async function connect(t: TestContext): Promise<Client<List>> {
  const cluster = await LocalCluster.start(t, ['a'], { machine: new List() });
  const servers = await findFreeAddresses(1);
  t.after(await serveHttp(await cluster.findLeader(), servers[0]!));
  const client = new Client<List>({ servers, attemptTimeoutMs: 60_000 });
  t.after(() => client.close());
  return client;
}

test('any JSON is a command or a result, even if it looks like a session or a failure', async (t) => {
  const client = await connect(t);
  const items = [null, 0, { openSession: true }, { once: true }, { kind: 'failed', reason: 'noLeader' }, { kind: 'two words' }];
  for (const [index, item] of items.entries()) {
    assert.deepEqual(await client.apply(item), items.slice(0, index + 1));
    assert.deepEqual(await client.read(index), item);
  }
  assert.equal(await client.read(items.length), undefined);
});

test('an error of the machine and a request for the key-value store fail only their call', async (t) => {
  const client = await connect(t);
  await assert.rejects(client.apply('bad'), /RangeError: bad item/);
  await assert.rejects(client.put('key', 'value'));
  assert.deepEqual(await client.apply('good'), ['good']);
});

test('a snapshot has the state, and the first result of a command that may be repeated', () => {
  const [store, restored] = [new Store(new List()), new Store(new List())];
  const command = (number: number) => JSON.stringify({ input: number, once: { session: 1, number, firstUnanswered: 1 } });
  store.apply(JSON.stringify({ openSession: true }));
  store.apply(command(1));
  store.apply(command(2));
  restored.restore(store.save());
  assert.deepEqual(restored.apply(command(1)), { kind: 'returned', json: '{"result":[1]}' });
  assert.deepEqual(restored.apply(command(3)), { kind: 'returned', json: '{"result":[1,2,3]}' });
});

test('an async apply is a type error, and no server starts with it', async () => {
  const withAsync = { async apply() {}, snapshot: () => 0, restore() {} };
  // @ts-expect-error: apply must be synchronous
  const machine: Synchronous<typeof withAsync> = withAsync;
  await assert.rejects(startServer({ id: 'a', folder: '', members: {}, send() {}, machine }), /apply must be synchronous/);
});

test('a promise from a method that is not async is an error, and its rejection ends nothing', () => {
  const reject = () => Promise.reject(new Error('too late'));
  const store = new Store({ apply: reject, read: reject, snapshot: reject, restore: reject });
  assert.match(JSON.stringify(store.apply('{"input":1}')), /"threw".*apply must be synchronous/);
  assert.match(JSON.stringify(store.read({ input: 1 })), /"threw".*read must be synchronous/);
  assert.throws(() => store.save(), /snapshot must be synchronous/);
  assert.throws(() => store.restore('{}'), /restore must be synchronous/);
});
