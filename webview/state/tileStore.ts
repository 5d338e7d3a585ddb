// Fetches tiles for the visible part of the timeline and a margin around it, one request at a time.

import type { Tile, TileRequest } from '../../src/layout/geometry.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';

export interface Viewport {
  readonly window: TimeWindow;
  /** Trace time of one CSS pixel. */
  readonly nsPerPixel: number;
  readonly firstRow: number;
  readonly endRow: number;
  readonly rowCount: number;
  readonly generation: number;
}

export interface TileStore {
  /** The newest tile, which may not cover the whole viewport yet. Null before the first tile and after the rows have changed. */
  tileFor(generation: number): Tile | null;
  /** Fetches the tile for new rows. Resolves to a function that activates it. To avoid flicker, call that when the rows change. */
  prepare(viewport: Viewport, prefetched?: Tile): Promise<() => void>;
  /** Fetches a tile before the new rows are known. {@link prepare} uses it if it fits them. */
  prefetch(viewport: Viewport): Promise<Tile>;
  /** Sets a tile that was computed in advance, until one has been fetched. */
  showMeanwhile(tile: Tile, generation: number): void;
  /** Fetches a tile if neither the newest one nor one from before a zoom covers `viewport`. */
  setViewport(viewport: Viewport): void;
}

/** Rounds the resolution to the next finer power of two, so that similar zoom levels share a tile. */
export function quantize(nsPerPixel: number): number {
  return 2 ** Math.floor(Math.log2(nsPerPixel));
}

/** When zooming in, the user waits for each tile, and the next step discards it. Zooming out needs the whole margin. */
const zoomMargin = 0.5;

/** With a `margin` of 1, requests three times the visible time range and about twice the visible rows. */
export function requestFor(viewport: Viewport, margin = 1): TileRequest {
  const marginNs = margin * (viewport.window.toNs - viewport.window.fromNs);
  const rowMargin = Math.ceil((margin * (viewport.endRow - viewport.firstRow)) / 2) + 2;
  return {
    fromNs: viewport.window.fromNs - marginNs,
    toNs: viewport.window.toNs + marginNs,
    firstRow: Math.max(0, viewport.firstRow - rowMargin),
    endRow: Math.min(viewport.rowCount, viewport.endRow + rowMargin),
    nsPerPixel: quantize(viewport.nsPerPixel),
  };
}

/** Whether the tile for `request` has full resolution and some margin on all sides of `viewport`. */
export function covers(request: TileRequest, viewport: Viewport): boolean {
  const margin = (viewport.window.toNs - viewport.window.fromNs) / 4;
  return (
    request.nsPerPixel === quantize(viewport.nsPerPixel) &&
    request.fromNs <= viewport.window.fromNs - margin &&
    request.toNs >= viewport.window.toNs + margin &&
    request.firstRow <= Math.max(0, viewport.firstRow - 1) &&
    request.endRow >= Math.min(viewport.rowCount, viewport.endRow + 1)
  );
}

/** Whether the tile for `request` has full resolution in all of `viewport`. No margin is required. */
export function isSharp(request: TileRequest, viewport: Viewport): boolean {
  return (
    request.nsPerPixel === quantize(viewport.nsPerPixel) &&
    request.fromNs <= viewport.window.fromNs &&
    request.toNs >= viewport.window.toNs &&
    request.firstRow <= viewport.firstRow &&
    request.endRow >= viewport.endRow
  );
}

interface Fetched {
  readonly tile: Tile;
  readonly generation: number;
}

export function createTileStore(
  fetchTile: (request: TileRequest) => Promise<Tile>,
  onChange: () => void,
  onError: (error: unknown) => void,
): TileStore {
  let newest: Fetched | null = null;
  /** The last tile of each resolution on the way into a zoom, so that the way back is sharp at once. */
  let wayBack: readonly Fetched[] = [];
  let inFlight: { readonly request: TileRequest; readonly generation: number } | null = null;
  let pending: Viewport | null = null;

  function fetchNext(): void {
    if (pending === null) return;
    const viewport = pending;
    newest = wayBack.find(({ tile, generation }) => generation === viewport.generation && isSharp(tile.request, viewport)) ?? newest;
    if (inFlight !== null) return;
    pending = null;
    if (newest !== null && newest.generation === viewport.generation && covers(newest.tile.request, viewport)) return;
    const isZoomingIn = newest !== null && newest.tile.request.nsPerPixel > quantize(viewport.nsPerPixel);
    const current = { request: requestFor(viewport, isZoomingIn ? zoomMargin : 1), generation: viewport.generation };
    inFlight = current;
    fetchTile(current.request).then(
      (tile) => {
        inFlight = null;
        newest = { tile, generation: current.generation };
        const ofSameRows = wayBack.filter(({ generation }) => generation === current.generation);
        wayBack = [...ofSameRows.filter((each) => each.tile.request.nsPerPixel > tile.request.nsPerPixel), newest];
        onChange();
        fetchNext();
      },
      (error: unknown) => {
        inFlight = null;
        onError(error);
        fetchNext();
      },
    );
  }

  return {
    tileFor: (generation) => (newest !== null && newest.generation === generation ? newest.tile : null),
    prefetch: (viewport) => fetchTile(requestFor(viewport)),
    async prepare(viewport, prefetched) {
      const tile = prefetched !== undefined && covers(prefetched.request, viewport) ? prefetched : await fetchTile(requestFor(viewport));
      return () => {
        newest = { tile, generation: viewport.generation };
        wayBack = [newest];
      };
    },
    showMeanwhile(tile, generation) {
      newest = { tile, generation };
    },
    setViewport(viewport) {
      pending = viewport;
      fetchNext();
    },
  };
}
