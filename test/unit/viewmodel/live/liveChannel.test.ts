// A live trace over the channel: change notifications and their validation.

import { MessageChannel } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { connect } from '../../../../src/protocol/channel.ts';
import type { TraceChange } from '../../../../src/protocol/liveSource.ts';
import type { TimelineSource } from '../../../../src/protocol/timelineSource.ts';
import { LiveTrace } from '../../../../src/viewmodel/live/liveTrace.ts';
import { serve } from '../../../../src/viewmodel/serve.ts';
import { recordedBytes, testManifest } from '../../../support/recordStream.ts';
import { sourceOfTrace } from '../../../support/sourceOfTrace.ts';
import { syntheticTrace } from '../../../support/syntheticTrace.ts';

const frames = [{ payload: recordedBytes({ pid: 1 }, (records) => records.mark(5, 0, 'hello')) }];

function channel(open: () => TimelineSource | Promise<TimelineSource>) {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  const stopServing = serve(
    { post: (message, transfer) => port2.postMessage(message, [...transfer]), listen: (listener) => port2.on('message', listener) },
    async () => open(),
  );
  const client = connect({
    post: (message, transfer) => port1.postMessage(message, [...transfer]),
    listen: (listener) => port1.on('message', listener),
  });
  const changes: TraceChange[] = [];
  const stop = client.onChange((change) => changes.push(change));
  // Messages arrive in order, so a response proves that all earlier notifications have been received.
  const settle = (): Promise<unknown> => client.overview();
  return { client, changes, stop, stopServing, settle, post: (message: unknown) => port2.postMessage(message) };
}

/** A live trace with a clock that advances immediately by any delay. */
function newTrace(): LiveTrace {
  let nowMs = 0;
  return new LiveTrace(testManifest, {
    nowMs: () => nowMs,
    pause: async () => undefined,
    later(delayMs, work) {
      nowMs += delayMs;
      work();
    },
  });
}

it('a live trace notifies its client of new records, and returns them after advance', async () => {
  const live = newTrace();
  const { client, changes } = channel(() => live.open());
  await client.open(new ArrayBuffer(0));
  expect((await client.overview()).counts.events).toBe(0);
  live.push('one', frames);
  expect(await client.advance()).toBe(1);
  expect(changes).toEqual([{ generation: 1, durationNs: 5, events: 2, live: true }]);
  expect((await client.overview()).counts.events).toBe(2);
});

it('a finished trace rejects advance', async () => {
  const { client } = channel(() => sourceOfTrace(syntheticTrace({ events: 200 })));
  await client.open(new ArrayBuffer(0));
  await expect(client.advance()).rejects.toThrow('this trace is not live');
});

it('a live trace sends no notifications after the channel was closed or the listener was removed', async () => {
  const live = newTrace();
  const { client, changes, stopServing, stop, settle } = channel(() => live.open());
  await client.open(new ArrayBuffer(0));
  stopServing();
  live.push('one', frames);
  await settle();
  expect(changes).toEqual([]);
  const other = channel(() => live.open());
  await other.client.open(new ArrayBuffer(0));
  other.stop();
  live.push('two', frames);
  await other.settle();
  expect(other.changes).toEqual([]);
  stop();
});

it('a client that opens another trace before the first one has opened is notified only of changes to the second', async () => {
  const [first, second] = [newTrace(), newTrace()];
  const opening = Promise.withResolvers<TimelineSource>();
  const sources = [opening.promise, second.open()];
  const { client, changes, settle } = channel(() => sources.shift()!);
  const firstOpened = client.open(new ArrayBuffer(0));
  await client.open(new ArrayBuffer(0));
  opening.resolve(first.open());
  await firstOpened;
  first.push('one', frames);
  await settle();
  expect(changes).toEqual([]);
  second.push('one', frames);
  await settle();
  expect(changes).toHaveLength(1);
});

it('a live trace notifies a client that opens it after its end', async () => {
  const live = newTrace();
  live.push('one', frames);
  live.end(testManifest, new Map());
  const { client, changes } = channel(() => live.open());
  await client.open(new ArrayBuffer(0));
  expect(changes).toMatchObject([{ live: false, events: 2 }]);
});

it('a client ignores invalid notifications', async () => {
  const live = newTrace();
  const { client, changes, post, settle } = channel(() => live.open());
  await client.open(new ArrayBuffer(0));
  const change = { generation: 1, durationNs: 1, events: 1, live: true };
  for (const changed of [null, 7, {}, { ...change, live: 1 }, { ...change, events: 'many' }, { ...change, durationNs: Number.NaN }])
    post({ changed });
  post({ changed: change });
  await settle();
  expect(changes).toEqual([change]);
});

it('a client notifies a late listener of the latest change', async () => {
  const live = newTrace();
  const { client, settle } = channel(() => live.open());
  await client.open(new ArrayBuffer(0));
  live.push('one', frames);
  live.end(testManifest, new Map());
  await settle();
  const late: TraceChange[] = [];
  client.onChange((change) => late.push(change));
  await settle();
  expect(late).toMatchObject([{ live: false, events: 2 }]);
});
