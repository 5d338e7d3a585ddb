// What a call returns, and what it throws.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { connect } from '../src/client.ts';
import { RpcError } from '../src/contract.ts';
import { encode } from '../src/protocol.ts';
import { serve } from '../src/server.ts';
import { connectRaw, frame } from './support/rawClient.ts';
import { startClient, startServer, startWrongServer } from './support/service.ts';

test('calls overtake each other on one connection', async (t) => {
  const waiting: (() => void)[] = [];
  const server = await startServer(t, {
    async write(text) {
      await new Promise<void>((resolve) => waiting.push(resolve));
      return { text };
    },
    async read(text) {
      for (const finish of waiting.reverse()) finish();
      return { text };
    },
  });
  const client = startClient(t, server.port);
  const order: string[] = [];
  const calls = ['a', 'b', 'c'].map(async (name) => order.push((await client.write(name)).text));
  await client.read('lets the others finish, the last one first');
  await Promise.all(calls);
  assert.deepEqual(order, ['c', 'b', 'a']);
});

test('a caller can leave out a field that has a default', async (t) => {
  const contract = { double: { input: z.object({ amount: z.int().default(2) }), output: z.int() } };
  const server = await serve(contract, { double: async ({ amount }) => 2 * amount }, { heartbeatMs: 60_000 });
  t.after(() => server.stop(0));
  const client = connect(contract, { port: server.port });
  t.after(() => client.close());
  assert.equal(await client.double({}), 4);
});

test('a method can have neither input nor output', async (t) => {
  const server = await startServer(t);
  assert.equal(await startClient(t, server.port).forget(undefined), undefined);
});

test('an error of a method arrives with its code and message', async (t) => {
  const server = await startServer(t, {
    async write() {
      throw new RpcError('failedPrecondition', 'The book is closed');
    },
  });
  await assert.rejects(startClient(t, server.port).write(''), (error) => {
    assert.ok(error instanceof RpcError);
    assert.deepEqual([error.code, error.message], ['failedPrecondition', 'The book is closed']);
    return true;
  });
});

test('any other error stays on the server: the caller gets no message and no stack trace', async (t) => {
  const secret = new Error('wrong password for admin@db');
  const reported: unknown[] = [];
  const fail = async (): Promise<never> => {
    throw secret;
  };
  const server = await startServer(t, { write: fail }, { report: (error) => reported.push(error) });
  const client = await connectRaw(t, server.port);
  client.write(frame({ kind: 'call', id: 1, method: 'write', input: '' }));
  assert.deepEqual(await client.nextMessage(), { kind: 'error', id: 1, code: 'internal', message: 'write failed' });
  assert.deepEqual(reported, [secret]);
});

test('a method that was called by another method and did not run is no reason to repeat the outer one', async (t) => {
  let runs = 0;
  const unavailable = async (): Promise<never> => {
    runs += 1;
    throw new RpcError('unavailable', 'The inner service is not there');
  };
  const server = await startServer(t, { write: unavailable }, { report: () => {} });
  await assert.rejects(startClient(t, server.port).write(''), { code: 'internal' });
  assert.equal(runs, 1);
});

test('a method runs only with an input that matches the contract', async (t) => {
  let runs = 0;
  const server = await startServer(t, {
    async write(text) {
      runs += 1;
      return { text };
    },
  });
  await assert.rejects(startClient(t, server.port).write(7 as unknown as string), { code: 'invalidArgument', message: /expected string/ });
  assert.equal(runs, 0);
});

test('only the methods of the contract can be called', async (t) => {
  const client = await connectRaw(t, (await startServer(t)).port);
  for (const method of ['delete', 'constructor', '__proto__']) {
    client.write(frame({ kind: 'call', id: 1, method, input: '' }));
    const message = `There is no method "${method}"`;
    assert.deepEqual(await client.nextMessage(), { kind: 'error', id: 1, code: 'unimplemented', message });
  }
});

test('fields that the contract does not name never leave the server', async (t) => {
  const user = { text: 'Ada', passwordHash: '$2b$12$' };
  const client = await connectRaw(t, (await startServer(t, { read: async () => user })).port);
  client.write(frame({ kind: 'call', id: 1, method: 'read', input: '' }));
  assert.deepEqual(await client.nextMessage(), { kind: 'result', id: 1, output: { text: 'Ada' } });
});

test('an answer that does not match the contract fails its call', async (t) => {
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind === 'call') channel.send(encode({ kind: 'result', id: message.id, output: { txt: '' } }));
  });
  await assert.rejects(startClient(t, port).write(''), { code: 'internal', message: 'The answer to write does not match the contract' });
});

test('closing a client ends its calls, and it takes no new ones', async (t) => {
  const server = await startServer(t, { write: () => new Promise(() => {}) });
  const client = startClient(t, server.port);
  const call = client.write('');
  client.close();
  await assert.rejects(call, { code: 'cancelled' });
  await assert.rejects(client.write(''), { code: 'cancelled' });
});
