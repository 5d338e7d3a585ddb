// The parts of the store: its listings, the queue of uploads, the choice of bundles, and how they become one run.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseStore } from '../../../src/cli/arguments/storeOptions.ts';
import type { RecordedRun } from '../../../src/model/stored/recordedRun.ts';
import { findBundles, type PullQuery } from '../../../src/store/findBundles.ts';
import { openFolderStore } from '../../../src/store/folderStore.ts';
import { type BundleIndex, decodeIndex, encodeIndex } from '../../../src/store/indexFile.ts';
import { joinBundles } from '../../../src/store/joinBundles.ts';
import { indexKey, parseIndexKey } from '../../../src/store/keys.ts';
import type { ObjectStore } from '../../../src/store/objectStore.ts';
import { UploadQueue } from '../../../src/store/uploadQueue.ts';
import { recordedBytes, testManifest } from '../../support/recordStream.ts';

const newStore = (): ObjectStore => openFolderStore(mkdtempSync(join(tmpdir(), 'trace-concurrency-test-')));
const noon = Date.parse('2026-11-21T12:00:00Z');
const bytes = Uint8Array.of(1);

function indexOf(fields: Partial<BundleIndex>): BundleIndex {
  const none = { addresses: new Set<string>(), peers: new Set<string>(), requests: new Set<string>() };
  return { records: 10, lost: 0, trigger: '', routes: new Map(), traceIds: new Map(), ...none, ...fields };
}

it('a folder lists the keys after a given one in the order of S3', async () => {
  const store = newStore();
  const keys = ['k/a-b/1', 'k/a/1', 'k/a/2', 'k/b/1'];
  for (const key of keys) await store.put(key, bytes);
  for (const after of ['', 'k/a', 'k/a/1', 'k/c'])
    expect(await Array.fromAsync(store.list('k/', after))).toEqual(keys.filter((key) => key > after));
});

it('property: any name gives a key inside the store, and an index keeps any text', async () => {
  const text = fc.oneof(fc.string({ unit: 'grapheme' }), fc.constantFrom('..', '../../etc', 'a_b/c', "'; drop"));
  await fc.assert(
    fc.property(text, text, async (machine, route) => {
      const name = { machine, runId: route, fromMs: noon, toMs: noon + 1 };
      expect(indexKey(name)).toMatch(/^v1\/index\/2026-11-21T12-00\/[a-z\d-][a-z\d.-]*\/[\w.-]+\.parquet$/i);
      expect(parseIndexKey(indexKey(name))).toMatchObject({ fromMs: noon, toMs: noon + 1 });
      const index = indexOf({ routes: new Map([[route, { count: 2, maxMs: 1.5 }]]), peers: new Set([machine]), lost: 3 });
      expect(await decodeIndex(encodeIndex(name, index))).toEqual(index);
    }),
    { numRuns: 20 },
  );
});

it('the error for a URL that is not a store does not repeat its password', () => {
  expect(() => parseStore('s3://key:hunter2@bucket')).toThrow(/^(?!.*hunter2)expected a folder or s3:/);
});

describe('the queue of uploads', () => {
  const limits = { delaysMs: [1, 1], attemptMs: 60_000, maxBytes: 2 };

  function queueWith(put: ObjectStore['put']): { queue: UploadQueue; losses: string[] } {
    const losses: string[] = [];
    return { queue: new UploadQueue({ ...newStore(), put }, (why) => losses.push((why as Error).message), limits), losses };
  }

  it('continues an upload at the object that failed, and gives up after its last attempt', async () => {
    const tried: string[] = [];
    const { queue, losses } = queueWith(async (key) => {
      if (tried.push(key) === 2 || key === 'full') throw new Error('no space');
    });
    queue.add([
      ['a', bytes],
      ['b', bytes],
    ]);
    queue.add([
      ['full', bytes],
      ['index', bytes],
    ]);
    await queue.drain(60_000);
    expect([tried, losses]).toEqual([['a', 'b', 'b', 'full', 'full', 'full'], ['no space']]);
  });

  it('gives the uploads that have waited behind a failing one its error', async () => {
    const losses: string[] = [];
    const store = { ...newStore(), put: () => Promise.reject(new Error('no space')) };
    const queue = new UploadQueue(store, (why) => losses.push((why as Error).message), { ...limits, delaysMs: [60_000] });
    for (const key of 'ab') queue.add([[key, bytes]]);
    await queue.drain(1);
    expect(losses).toEqual(['no space', 'no space']);
  });

  it('counts what a store that never answers loses: the oldest that wait, and the rest at the end', async () => {
    const { queue, losses } = queueWith(() => new Promise(() => {}));
    for (const key of 'abcd') queue.add([[key, bytes]]);
    expect(losses).toEqual(['the store is too slow']);
    await queue.drain(1);
    expect(queue.lost).toBe(4);
  });
});

describe('pull chooses', () => {
  const traceIds = new Map([['id', { count: 1, maxMs: 1 }]]);
  const fleet: readonly (readonly [string, number, Partial<BundleIndex>])[] = [
    ['shop', 0, { traceIds, addresses: new Set(['10.0.0.1']), requests: new Set(['asked']) }],
    ['behind-nat', 1, { addresses: new Set(['172.17.0.2']), peers: new Set(['10.0.0.1', '10.0.0.5']) }],
    ['its-peer', 2, { addresses: new Set(['10.0.0.5']) }],
    ['late-clock', 200, { requests: new Set(['asked']) }],
    ['stranger', 0, { addresses: new Set(['10.0.0.9']) }],
    ['earlier', -100, { peers: new Set(['10.0.0.1']) }],
    ['huge', 0, { peers: new Set(['10.0.0.1']), records: 1e7 }],
  ];

  async function choose(query: Partial<PullQuery>): Promise<{ machines: string[]; warnings: string[] }> {
    const store = newStore();
    const nameOf = (machine: string, seconds: number) => ({
      machine,
      runId: machine,
      fromMs: noon + seconds * 1000,
      toMs: noon + (seconds + 30) * 1000,
    });
    for (const [machine, seconds, fields] of fleet)
      await store.put(indexKey(nameOf(machine, seconds)), encodeIndex(nameOf(machine, seconds), indexOf(fields)));
    await store.put(indexKey(nameOf('damaged', 0)), bytes);
    const warnings: string[] = [];
    const found = await findBundles(store, { machines: [], ...query }, { onProgress: () => {}, onWarning: (text) => warnings.push(text) });
    return { machines: found.map(({ machine }) => machine).sort(), warnings };
  }

  it('says which of the given machines has no upload, and which have some', async () => {
    const { machines, warnings } = await choose({ machines: ['stranger', 'shpo'] });
    expect(machines).toEqual(['stranger']);
    expect(warnings).toContainEqual(expect.stringMatching(/^found no upload of shpo, only of .*\bshop\b/));
  });

  it('the peers of a trace id, also through a NAT or with a wrong clock, and says what it leaves out', async () => {
    expect(await choose({ traceId: 'id' })).toEqual({
      machines: ['behind-nat', 'its-peer', 'late-clock', 'shop'],
      warnings: [expect.stringMatching(/damaged.*expected an index/), expect.stringMatching(/left out: huge$/)],
    });
  });

  it('only the bundles of a time and a machine', async () => {
    expect((await choose({ range: { fromMs: noon - 90_000, toMs: noon - 80_000 } })).machines).toEqual(['earlier']);
    expect((await choose({ range: { fromMs: noon, toMs: noon + 1 }, machines: ['stranger'] })).machines).toEqual(['stranger']);
  });
});

it('bundles that overlap give each section once, in its last version', () => {
  const section = (threadId: number, startNs: number, records: number) => ({
    payload: recordedBytes({ threadId }, () => {}),
    startNs,
    records,
  });
  const bundle = (savedNs: number, ...threads: ReturnType<typeof section>[][]): RecordedRun => ({
    manifest: { ...testManifest, savedNs },
    threads: threads.map((frames) => ({ frames, cutBytes: 0 })),
    damage: null,
  });
  const { manifest, threads } = joinBundles([
    bundle(15, [section(0, 0, 9), section(0, 10, 2)], [section(1, 5, 4)]),
    bundle(25, [section(0, 10, 8), section(0, 20, 1)]),
  ]);
  expect([manifest.savedNs, threads.map(({ frames }) => frames.map(({ records }) => records))]).toEqual([25, [[9, 8, 1], [4]]]);
});
