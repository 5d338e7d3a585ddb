// The channel between a view and its trace: every call resolves or rejects.

import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import { afterEach, describe, expect, it } from 'vitest';
import { connect, type MessageTransport, type TimelineClient } from '../../../src/protocol/channel.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { openBytes } from '../../../src/viewmodel/openBytes.ts';
import { serve } from '../../../src/viewmodel/serve.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';

const trace = syntheticTrace({ events: 2_000 });
const ports: MessagePort[] = [];

function endOf(port: MessagePort): MessageTransport {
  ports.push(port);
  return { post: (message, transfer) => port.postMessage(message, transfer), listen: (listener) => port.on('message', listener) };
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

function clientOf(open: (bytes: ArrayBuffer) => Promise<TimelineSource>): {
  readonly client: TimelineClient;
  readonly end: MessageTransport;
  readonly port: MessagePort;
} {
  const { port1, port2 } = new MessageChannel();
  serve(endOf(port2), open);
  const end = endOf(port1);
  return { client: connect(end), end, port: port1 };
}

afterEach(() => {
  for (const port of ports.splice(0)) port.close();
});

describe('connect and serve', () => {
  it('return the same results as the source', async () => {
    const { client } = clientOf(async () => sourceOfTrace(trace));
    await client.open(new ArrayBuffer(1));
    const direct = sourceOfTrace(trace);
    const request = { fromNs: 0, toNs: trace.header.durationNs, firstRow: 0, endRow: 30, nsPerPixel: 1_000 };
    expect(await client.overview()).toEqual(await direct.overview());
    expect(await client.tile(request)).toEqual(await direct.tile(request));
    expect(await client.search('fetch', 10)).toEqual(await direct.search('fetch', 10));
    expect(await client.statistics(null)).toEqual(await direct.statistics(null));
  });
  it('return the same result again, although its buffers were transferred', async () => {
    const { client } = clientOf(async () => sourceOfTrace(trace));
    await client.open(new ArrayBuffer(1));
    const first = await client.statistics(null);
    expect(await client.statistics(null)).toEqual(first);
    expect((await client.minimap(50)).series[0].values).toHaveLength(50);
  });
  it('delay calls until the trace is open', async () => {
    const { client } = clientOf(async () => sourceOfTrace(trace));
    const opened = client.open(new ArrayBuffer(1));
    expect((await client.overview()).counts.events).toBe(2_000);
    await opened;
  });
  it('reject every call with the error that occurred while opening the trace', async () => {
    const { client } = clientOf(async (bytes) => (await openBytes(bytes, pause))());
    const opened = client.open(new TextEncoder().encode('something else').buffer);
    await expect(opened).rejects.toThrow('expected a trace');
    await expect(client.overview()).rejects.toThrow('expected a trace');
  });
  it('decompress a gzipped trace', async () => {
    const { client } = clientOf(async (bytes) => (await openBytes(bytes, pause))());
    await expect(client.open(new Uint8Array(gzipSync('')).buffer)).rejects.toThrow('empty file');
  });
  it('reject a call whose result cannot be cloned', async () => {
    const odd = {
      ...sourceOfTrace(trace),
      overview: async () => ({ title: () => 'a function can not be cloned' }),
    } as unknown as TimelineSource;
    const { client } = clientOf(async () => odd);
    await client.open(new ArrayBuffer(1));
    await expect(client.overview()).rejects.toThrow('could not be cloned');
  });
  it('reject calls before a trace is opened', async () => {
    await expect(clientOf(async () => sourceOfTrace(trace)).client.overview()).rejects.toThrow('no trace has been opened');
  });
  it('reject pending and later calls after the channel was closed', async () => {
    const { client } = clientOf(() => new Promise(() => undefined));
    const hanging = client.open(new ArrayBuffer(1));
    client.close('the worker died');
    await expect(hanging).rejects.toThrow('the worker died');
    await expect(client.overview()).rejects.toThrow('the worker died');
  });
  it('answer invalid requests with an error', async () => {
    const { port, end } = clientOf(async () => sourceOfTrace(trace));
    const answers = new Promise<unknown[]>((resolve) => {
      const list: unknown[] = [];
      port.on('message', (message) => list.push(message) === 4 && resolve(list));
    });
    end.post({ id: 1, method: 'constructor', parameters: [] }, []);
    end.post({ id: 2, method: 'tile', parameters: [{ fromNs: 0, toNs: Number.NaN }] }, []);
    end.post({ id: 3, method: 'search', parameters: ['x'] }, []);
    end.post('noise', []);
    end.post({ id: 4, method: 'detail', parameters: [{ kind: 'slice', index: -1 }] }, []);
    expect(await answers).toEqual([
      { id: 1, err: 'unknown method "constructor"' },
      { id: 2, err: 'tile: parameter 1 is invalid' },
      { id: 3, err: 'search expects 2 parameters' },
      { id: 4, err: 'detail: parameter 1 is invalid' },
    ]);
  });
});
