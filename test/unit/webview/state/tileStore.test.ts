// The tile store: one request at a time, for more than is visible, while the previous tile is still shown.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Tile, TileRequest } from '../../../../src/layout/geometry.ts';
import { covers, createTileStore, quantize, requestFor, type Viewport } from '../../../../webview/state/tileStore.ts';

const viewport: Viewport = { window: { fromNs: 1000, toNs: 2000 }, nsPerPixel: 1, firstRow: 10, endRow: 20, rowCount: 100, generation: 1 };

function createStore() {
  const requests: { readonly request: TileRequest; readonly resolve: (tile: Tile) => void; readonly reject: (error: Error) => void }[] = [];
  const failures: unknown[] = [];
  const store = createTileStore(
    (request) => new Promise((resolve, reject) => requests.push({ request, resolve, reject })),
    () => undefined,
    (error) => failures.push(error),
  );
  const reply = async (i: number): Promise<void> => {
    requests[i].resolve({ request: requests[i].request } as Tile);
    await Promise.resolve();
    await Promise.resolve();
  };
  return { requests, failures, store, reply };
}

describe('createTileStore', () => {
  it('requests three times the visible time, more rows and the next finer power of two', () => {
    expect(requestFor({ ...viewport, nsPerPixel: 3 })).toEqual({ fromNs: 0, toNs: 3000, firstRow: 3, endRow: 27, nsPerPixel: 2 });
  });

  it('property: never requests a coarser resolution than is shown', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 1e-3, max: 1e9, noNaN: true }), (nsPerPixel) => {
        expect(quantize(nsPerPixel)).toBeLessThanOrEqual(nsPerPixel);
        expect(quantize(nsPerPixel)).toBeGreaterThan(nsPerPixel / 2);
      }),
    );
  });

  it('uses a tile for its own viewport and for small moves', () => {
    const request = requestFor(viewport);
    expect(covers(request, viewport)).toBe(true);
    expect(covers(request, { ...viewport, window: { fromNs: 1500, toNs: 2500 } })).toBe(true);
    expect(covers(request, { ...viewport, window: { fromNs: 1900, toNs: 2900 } })).toBe(false);
    expect(covers(request, { ...viewport, nsPerPixel: 0.4 })).toBe(false);
    expect(covers(request, { ...viewport, firstRow: 20, endRow: 30 })).toBe(false);
  });

  it('sends one request at a time, and then only one for the latest viewport', async () => {
    const { requests, store, reply } = createStore();
    store.setViewport(viewport);
    for (let i = 1; i <= 5; i++) store.setViewport({ ...viewport, window: { fromNs: 10_000 * i, toNs: 10_000 * i + 1000 } });
    expect(requests).toHaveLength(1);
    await reply(0);
    expect(requests).toHaveLength(2);
    expect(requests[1].request.fromNs).toBe(49_000);
  });

  it('requests half the margins when zooming in, and no second tile', async () => {
    const { requests, store, reply } = createStore();
    store.setViewport({ ...viewport, nsPerPixel: 2 });
    await reply(0);
    store.setViewport(viewport);
    await reply(1);
    store.setViewport(viewport);
    expect(requests.slice(1).map(({ request }) => request)).toEqual([{ fromNs: 500, toNs: 2500, firstRow: 5, endRow: 25, nsPerPixel: 1 }]);
  });

  it('zooms back out with the earlier tile, unless the rows have changed', async () => {
    const { requests, store, reply } = createStore();
    const coarse = { ...viewport, nsPerPixel: 2 };
    store.setViewport(coarse);
    await reply(0);
    store.setViewport(viewport);
    await reply(1);
    store.setViewport(coarse);
    expect(store.tileFor(1)?.request).toBe(requests[0].request);
    expect(requests).toHaveLength(2);
    store.setViewport({ ...coarse, generation: 2 });
    expect(requests).toHaveLength(3);
  });

  it('drops the coarser tiles of earlier rows', async () => {
    const { store, reply } = createStore();
    const coarse = { ...viewport, nsPerPixel: 2 };
    store.setViewport(coarse);
    await reply(0);
    store.setViewport({ ...viewport, generation: 2 });
    await reply(1);
    store.setViewport(coarse);
    expect(store.tileFor(1)).toBeNull();
  });

  it('shows the previous tile until the next one arrives, except after a change of rows', async () => {
    const { requests, store, reply } = createStore();
    store.setViewport(viewport);
    await reply(0);
    store.setViewport({ ...viewport, window: { fromNs: 90_000, toNs: 91_000 } });
    expect(store.tileFor(1)?.request).toBe(requests[0].request);
    expect(store.tileFor(2)).toBeNull();
  });

  it('replaces the tile without a blank when a change of rows was prepared', async () => {
    const { requests, store, reply } = createStore();
    store.setViewport(viewport);
    await reply(0);
    const prepared = store.prepare({ ...viewport, generation: 2 });
    expect(store.tileFor(1)?.request).toBe(requests[0].request);
    await reply(1);
    const putTile = await prepared;
    expect(store.tileFor(1)?.request).toBe(requests[0].request);
    putTile();
    expect(store.tileFor(2)?.request).toBe(requests[1].request);
  });

  it('uses a prefetched tile for new rows only if it has all of the visible ones', async () => {
    const { requests, store, reply } = createStore();
    const prefetched = store.prefetch(viewport);
    await reply(0);
    (await store.prepare({ ...viewport, generation: 2 }, await prefetched))();
    expect([requests.length, store.tileFor(2)]).toEqual([1, await prefetched]);
    void store.prepare({ ...viewport, endRow: 40, generation: 3 }, await prefetched);
    expect(requests).toHaveLength(2);
  });

  it('fetches the latest viewport after a failed request', async () => {
    const { requests, store } = createStore();
    store.setViewport(viewport);
    store.setViewport({ ...viewport, window: { fromNs: 10_000, toNs: 11_000 } });
    requests[0].reject(new Error('the worker is busy'));
    await new Promise((done) => setTimeout(done));
    expect(requests.map(({ request }) => request.fromNs)).toEqual([0, 9_000]);
  });

  it('reports a failed request and can send it again', async () => {
    const { requests, failures, store } = createStore();
    store.setViewport(viewport);
    requests[0].reject(new Error('the worker has ended'));
    await new Promise((done) => setTimeout(done));
    expect(failures).toHaveLength(1);
    store.setViewport(viewport);
    expect(requests).toHaveLength(2);
  });
});
