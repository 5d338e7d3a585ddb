// Moves a point of a measurement to the start or end of an item near the pointer.

import type { Nanoseconds } from '../../src/model/units.ts';
import { timeAt } from '../draw/scale.ts';
import { pickAt } from '../input/pick.ts';
import type { TimelineArea } from '../view/lanes/timelineArea.ts';
import type { ViewContext } from '../view/viewContext.ts';

const reachPixels = 8;

/** Asks the source for the times of the item, because those in a tile are only as exact as a pixel. */
export async function snappedTime(
  { source, store }: ViewContext,
  { lanes, tiles }: TimelineArea,
  pointer: MouseEvent,
): Promise<Nanoseconds> {
  const { left, top } = lanes.timeline.getBoundingClientRect();
  const scale = lanes.scale();
  const timeNs = timeAt(scale, pointer.clientX - left);
  const tile = tiles.tileFor(store.get().generation);
  const pick = tile === null ? null : pickAt(tile, scale, pointer.clientX - left, pointer.clientY - top);
  if (pick === null) return timeNs;
  const { fromNs, toNs } = await source.locate(pick);
  const edgeNs = timeNs < (fromNs + toNs) / 2 ? fromNs : toNs;
  return Math.abs(edgeNs - timeNs) <= reachPixels * scale.nsPerPixel ? edgeNs : timeNs;
}
