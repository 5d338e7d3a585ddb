// Lost connections and lost servers: calls whose answer never arrived are repeated only if that is safe.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { AnsweredCalls } from '../src/onceOnly.ts';
import { PendingCall } from '../src/pendingCall.ts';
import { encode } from '../src/protocol.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { connectRaw, frame } from './support/rawClient.ts';
import { startClient, startNetwork, startServer, startServerProcess, startWrongServer } from './support/service.ts';

test('a call that was lost on its way to the server is sent again', async (t) => {
  useFakeClock(t);
  const server = await startServer(t);
  const network = await startNetwork(t, server.port);
  const client = startClient(t, network.port);
  for await (const _number of client.count(1));
  network.cut('toServer');
  const call = client.write('reserve');
  // The call has left the client when the network closes the connection.
  await new Promise(setImmediate);
  network.reset();
  network.heal();
  assert.deepEqual(await call, { text: 'reserve' });
});

test('a call whose answer was lost is sent again, and its method runs once', async (t) => {
  useFakeClock(t);
  let runs = 0;
  const server = await startServer(t, {
    async write(text) {
      runs += 1;
      network.reset();
      return { text: `${text}, run ${runs}` };
    },
  });
  const network = await startNetwork(t, server.port);
  assert.deepEqual(await startClient(t, network.port).write('reserve'), { text: 'reserve, run 1' });
  assert.equal(runs, 1);
});

test('a call that still runs when it arrives again runs once, and its answer takes the new connection', async (t) => {
  useFakeClock(t);
  let runs = 0;
  const arrivedAgain = Promise.withResolvers<void>();
  const server = await startServer(
    t,
    {
      async write(text) {
        runs += 1;
        network.reset();
        await arrivedAgain.promise;
        return { text };
      },
    },
    { repeated: () => arrivedAgain.resolve() },
  );
  const network = await startNetwork(t, server.port);
  assert.deepEqual(await startClient(t, network.port).write('reserve'), { text: 'reserve' });
  assert.equal(runs, 1);
});

test('a half-open connection is replaced, and the call that it had runs once', async (t) => {
  useFakeClock(t);
  let runs = 0;
  const server = await startServer(t, {
    async write(text) {
      runs += 1;
      network.cut('toServer', 'toClient');
      return { text: `${text}, run ${runs}` };
    },
  });
  const network = await startNetwork(t, server.port);
  const call = startClient(t, network.port, { heartbeatMs: 20 }).write('reserve');
  await network.connected();
  await network.connected();
  network.heal();
  assert.deepEqual(await call, { text: 'reserve, run 1' });
});

test('when a server dies, only idempotent calls are repeated by the next one', async (t) => {
  const { child, port } = await startServerProcess(t);
  const client = startClient(t, port);
  const write = client.write('a');
  await once(child, 'message');
  const read = client.read('b');
  await once(child, 'message');
  child.kill('SIGKILL');
  await once(child, 'exit');
  await startServer(t, { read: async () => ({ text: 'from the next server' }) }, { port });
  await assert.rejects(write, { code: 'connectionLost' });
  assert.deepEqual(await read, { text: 'from the next server' });
});

test('a call that kills each server is not sent for ever', async (t) => {
  useFakeClock(t);
  let arrivals = 0;
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind !== 'call') return;
    arrivals += 1;
    channel.destroy();
  });
  await assert.rejects(startClient(t, port).read(''), { code: 'connectionLost' });
  assert.equal(arrivals, 5);
});

test('a client confirms an answer only when it will not ask again', async (t) => {
  useFakeClock(t);
  const confirmed = Promise.withResolvers<readonly number[]>();
  const refusedIds: number[] = [];
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind === 'confirm') confirmed.resolve(message.ids);
    if (message.kind !== 'call') return;
    if (message.input === '') return channel.send(encode({ kind: 'result', id: message.id, output: { text: '' } }));
    refusedIds.push(message.id);
    if (refusedIds.length === 1) channel.send(encode({ kind: 'error', id: message.id, code: 'resourceExhausted', message: 'Full' }));
  });
  const client = startClient(t, port);
  const refused = assert.rejects(client.write('refused, then without an answer'), { code: 'cancelled' });
  await Promise.all(Array.from({ length: 100 }, () => client.write('')));
  const ids = await confirmed.promise;
  assert.deepEqual(
    refusedIds.filter((id) => ids.includes(id)),
    [],
  );
  client.close();
  await refused;
});

test('an idle client lets the server forget its answers at the next heartbeat', async (t) => {
  const confirmed = Promise.withResolvers<readonly number[]>();
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind === 'confirm') confirmed.resolve(message.ids);
    if (message.kind !== 'call') return;
    channel.send(encode({ kind: 'result', id: message.id, output: { text: '' } }));
    channel.send(encode({ kind: 'ping', clockMs: 0 }));
  });
  await startClient(t, port).write('');
  assert.deepEqual(await confirmed.promise, [1]);
});

test('a refusal replaces the attempt that was planned before', async (t) => {
  useFakeClock(t);
  const request = { method: 'write', input: '', timeoutMs: 1000, signal: undefined, afterLoss: 'fail', succeed() {}, fail() {} } as const;
  const call = new PendingCall(1, request, () => {});
  const attempts: string[] = [];
  call.tryLater(2, 0, () => attempts.push('first'));
  await new Promise<void>((resolve) => {
    call.tryLater(3, 5, () => {
      attempts.push('second');
      resolve();
    });
  });
  assert.deepEqual(attempts, ['second']);
});

test('an idle connection stays open, even if the heartbeats of both ends differ', async (t) => {
  useFakeClock(t);
  let connections = 0;
  let pings = 0;
  const manyPings = Promise.withResolvers<void>();
  const port = await startWrongServer(t, (message, channel) => {
    if (message.kind === 'hello') connections += 1;
    if (message.kind === 'call') channel.send(encode({ kind: 'result', id: message.id, output: { text: '' } }));
    if (message.kind === 'ping' && ++pings === 10) manyPings.resolve();
  });
  await startClient(t, port, { heartbeatMs: 5 }).read('');
  await manyPings.promise;
  assert.equal(connections, 1);
});

test('a server that runs out of memory for answers refuses a repeated call instead of running it again', () => {
  const answered = new AnsweredCalls();
  const large = 'x'.repeat(1_000_000);
  for (let id = 1; id <= 5; id++) answered.add(id, large);
  assert.deepEqual(
    [1, 5, 6].map((id) => answered.mayHaveForgotten(id)),
    [true, false, false],
  );
  answered.confirm([5]);
  assert.equal(answered.get(5), undefined);
});

test('a call whose answer the server has forgotten does not run again', async (t) => {
  const write = t.mock.fn(async () => ({ text: 'x'.repeat(900_000) }));
  const client = await connectRaw(t, (await startServer(t, { write })).port);
  for (const id of [1, 2, 3, 4, 5, 1]) {
    client.write(frame({ kind: 'call', id, method: 'write', input: '' }));
    await client.nextMessage();
  }
  assert.equal(write.mock.callCount(), 5);
});
