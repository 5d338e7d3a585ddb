// Calls whose answers are no longer needed, because their deadline is over or their caller has cancelled them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RpcError } from '../src/contract.ts';
import { RemoteClock } from '../src/remoteClock.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { connectRaw, frame } from './support/rawClient.ts';
import { startClient, startNetwork, startServer } from './support/service.ts';

/** Resolves with the code of the error that aborts the signal. */
function aborted(signal: AbortSignal): Promise<string> {
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve((signal.reason as RpcError).code)));
}

test('the deadline of a caller aborts the signal of the method, even if the line is cut', async (t) => {
  useFakeClock(t);
  const stopped = Promise.withResolvers<string>();
  const server = await startServer(t, {
    async write(_text, { signal }) {
      network.cut('toServer', 'toClient');
      stopped.resolve(await aborted(signal));
      signal.throwIfAborted();
      return { text: '' };
    },
  });
  const network = await startNetwork(t, server.port);
  const client = startClient(t, network.port);
  await client.read('connects');
  const startMs = performance.now();
  await assert.rejects(client.write('', { timeoutMs: 50 }), { code: 'deadlineExceeded' });
  assert.equal(await stopped.promise, 'deadlineExceeded');
  assert.equal(performance.now() - startMs, 50);
});

test('a call that arrives after its deadline does not run', async (t) => {
  useFakeClock(t);
  const inputs: string[] = [];
  const server = await startServer(t, {
    async write(text) {
      inputs.push(text);
      return { text };
    },
  });
  const network = await startNetwork(t, server.port);
  const client = startClient(t, network.port);
  await client.read('connects');
  network.cut('toServer');
  await assert.rejects(client.write('late', { timeoutMs: 10 }), { code: 'deadlineExceeded' });
  const next = client.write('in time');
  network.heal();
  await next;
  assert.deepEqual(inputs, ['in time']);
});

test('a line that stalls does not give its calls more time', (t) => {
  useFakeClock(t);
  const clock = new RemoteClock();
  clock.synchronize(performance.now());
  for (let message = 1; message <= 4; message++) clock.synchronize(performance.now() - 60_000);
  assert.equal(clock.toLocal(0), 0);
});

test('a method passes its deadline on to the services that it calls', async (t) => {
  useFakeClock(t);
  const inner = await startServer(t, { write: async (_text, { timeoutMs }) => ({ text: String(timeoutMs) }) });
  const innerClient = startClient(t, inner.port);
  const outer = await startServer(t, { write: (text, call) => sleep(20).then(() => innerClient.write(text, call)) });
  const client = startClient(t, outer.port);
  assert.deepEqual(await client.write('', { timeoutMs: 100 }), { text: '80' });
});

test('a method that gives another service less time still passes its cancellation on', async (t) => {
  useFakeClock(t);
  const started = Promise.withResolvers<void>();
  const stopped = Promise.withResolvers<string>();
  const server = await startServer(t, {
    async write(text, call) {
      const options = { ...call, timeoutMs: 1000 };
      started.resolve();
      stopped.resolve(await aborted(options.signal));
      return { text };
    },
  });
  const caller = new AbortController();
  const call = startClient(t, server.port).write('', { signal: caller.signal });
  await started.promise;
  caller.abort();
  await assert.rejects(call, { code: 'cancelled' });
  assert.equal(await stopped.promise, 'cancelled');
});

test('a method that ends because its time is over has not failed', async (t) => {
  useFakeClock(t);
  const reported: unknown[] = [];
  const write = (_text: string, { signal }: { signal: AbortSignal }): Promise<never> => sleep(60_000, undefined as never, { signal });
  const server = await startServer(t, { write }, { report: (error) => reported.push(error) });
  const client = await connectRaw(t, server.port);
  client.write(frame({ kind: 'call', id: 1, method: 'write', input: '', deadlineMs: performance.now() + 20 }));
  const message = 'The deadline is over';
  assert.deepEqual(await client.nextMessage(), { kind: 'error', id: 1, code: 'deadlineExceeded', message });
  assert.deepEqual(reported, []);
});

test('closing a client cancels its calls on the server', async (t) => {
  const started = Promise.withResolvers<void>();
  const stopped = Promise.withResolvers<string>();
  const server = await startServer(t, {
    async write(text, { signal }) {
      started.resolve();
      stopped.resolve(await aborted(signal));
      return { text };
    },
  });
  const client = startClient(t, server.port);
  const call = client.write('');
  await started.promise;
  client.close();
  await assert.rejects(call, { code: 'cancelled' });
  assert.equal(await stopped.promise, 'cancelled');
});

test('a call that no server could take says so, because it can be repeated safely', async (t) => {
  useFakeClock(t);
  const server = await startServer(t);
  await server.stop();
  await assert.rejects(startClient(t, server.port).write('', { timeoutMs: 50 }), (error: RpcError) => {
    assert.equal(error.code, 'unavailable');
    assert.match(String(error.cause), /ECONNREFUSED/);
    return true;
  });
});

test('a cancelled call ends at once, and its method is notified', async (t) => {
  const started = Promise.withResolvers<void>();
  const stopped = Promise.withResolvers<string>();
  const server = await startServer(t, {
    async write(_text, { signal }) {
      started.resolve();
      stopped.resolve(await aborted(signal));
      throw signal.reason;
    },
  });
  const controller = new AbortController();
  const call = startClient(t, server.port).write('', { signal: controller.signal });
  await started.promise;
  controller.abort(new Error('The user has left'));
  await assert.rejects(call, (error: RpcError) => error.code === 'cancelled' && (error.cause as Error).message === 'The user has left');
  assert.equal(await stopped.promise, 'cancelled');
});

test('a call with an aborted signal does not start', async (t) => {
  const server = await startServer(t);
  await assert.rejects(startClient(t, server.port).write('', { signal: AbortSignal.abort() }), { code: 'cancelled' });
});

test('a cancellation that crosses the answer changes nothing', async (t) => {
  const server = await startServer(t);
  const client = await connectRaw(t, server.port);
  client.write(frame({ kind: 'call', id: 1, method: 'write', input: 'a' }));
  await client.nextMessage();
  client.write(Buffer.concat([frame({ kind: 'cancel', id: 1 }), frame({ kind: 'call', id: 2, method: 'write', input: 'b' })]));
  assert.deepEqual(await client.nextMessage(), { kind: 'result', id: 2, output: { text: 'b' } });
});

test('an answer that crosses the cancellation is ignored', async (t) => {
  const answered = Promise.withResolvers<void>();
  const server = await startServer(t, {
    async write(text) {
      answered.resolve();
      return { text };
    },
  });
  const network = await startNetwork(t, server.port);
  const client = startClient(t, network.port, { heartbeatMs: 60_000 });
  await client.read('connects');
  network.cut('toClient');
  const controller = new AbortController();
  const call = client.write('a', { signal: controller.signal });
  await answered.promise;
  controller.abort();
  await assert.rejects(call, { code: 'cancelled' });
  let reconnects = 0;
  void network.connected().then(() => reconnects++);
  network.heal();
  assert.deepEqual(await client.write('b'), { text: 'b' });
  assert.equal(reconnects, 0);
});
