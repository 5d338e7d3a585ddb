// Bends an arrow around the events of the nodes between its ends. A node would seem to relay an arrow that passes through its event.
//
//     Alice  ──●────────────        Alice  ──●────────────
//                ╲                             ╲__
//     Bob    ──────●────────        Bob    ──────● ╲──────
//                    ╲                              ╲
//     Carol  ──────────●────        Carol  ──────────●────
//
// A crossing is the part of an arrow that lies on the line of such a node. It moves into a gap between two events, and gets steeper if
// that gap is narrow. Events keep their positions, so this works on both axes and costs nothing outside of the view.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Arrow, Dot, Link } from './diagram.ts';
import { type Frame, middleOf, pixelOf } from './shapes.ts';

/** It has x and y of each of its points. */
type Path = readonly number[];
/** From the straight path of an arrow to the one that is drawn. */
export type Route = (straight: Path, arrow: Arrow | Link) => Path;

/** The bends depend on the zoom, but not on panning, scrolling or the selection. So they are kept, in the pixels of their first frame. */
interface Routes {
  readonly zoom: string;
  readonly frame: Frame;
  readonly bend: (straight: Path) => Path;
  readonly paths: Map<Arrow | Link, Path>;
}

interface Crossing {
  readonly x: number;
  /** Pixels to the right for each pixel toward the receiver. */
  readonly slant: number;
}

/** In pixels from the middle of an event. An arrow bends if it is closer than `least`, and then keeps `wanted` if there is room. */
const clearance = { least: 6.5, wanted: 11 };
const maxShift = 24;
/** Half of the height of a crossing. */
const rise = 8;

const routesByDots = new WeakMap<readonly Dot[], Routes>();

/** `dots`: from left to right. The first route of an arrow at a zoom takes O(rows × log dots). */
export function routeBeside(dots: readonly Dot[], frame: Frame): Route {
  // Panning rounds the last digits of the range.
  const zoom = `${((frame.toX - frame.fromX) / (frame.width - frame.left)).toPrecision(7)} ${frame.rowHeight} ${frame.rows}`;
  if (routesByDots.get(dots)?.zoom !== zoom) routesByDots.set(dots, { zoom, frame, bend: bendAround(dots, frame), paths: new Map() });
  const routes = routesByDots.get(dots)!;
  const panned = frame.left - pixelOf(routes.frame, frame.fromX);
  return (straight, arrow) => {
    const bent = entryOf(routes.paths, arrow, () => routes.bend(shifted(straight, -panned)));
    return shifted(bent, panned);
  };
}

function shifted(path: Path, byX: number): Path {
  if (byX === 0) return path;
  const moved = path.slice();
  for (let at = 0; at < moved.length; at += 2) moved[at] += byX;
  return moved;
}

function bendAround(dots: readonly Dot[], frame: Frame): Routes['bend'] {
  const pixelsByRow = Array.from({ length: frame.rows }, (): number[] => []);
  for (const { row, x } of dots) pixelsByRow[row]?.push(pixelOf(frame, x));
  const rowAt = (y: number): number => Math.round((y - middleOf(frame, 0)) / frame.rowHeight);
  return (path) => {
    const [fromX, fromY, toX, toY] = path;
    const fromRow = rowAt(fromY);
    const distance = Math.abs(rowAt(toY) - fromRow);
    if (distance < 2) return path;
    const direction = Math.sign(toY - fromY);
    const slant = (toX - fromX) / Math.abs(toY - fromY);
    const straightAt = (step: number): Crossing => ({ x: fromX + slant * step * frame.rowHeight, slant });
    const bent = [fromX, fromY];
    const addEdge = (step: number, crossing: Crossing, offset: number): void =>
      void bent.push(crossing.x + crossing.slant * offset, middleOf(frame, fromRow + direction * step) + direction * offset);
    let wasMoved = false;
    for (let step = 1; step < distance; step++) {
      const moved = moveAside(straightAt(step), pixelsByRow[fromRow + direction * step]);
      // The crossings next to a moved one stay where they were found to be free.
      if (moved === null && wasMoved) addEdge(step, straightAt(step), -rise);
      if (moved !== null && !wasMoved && step > 1) addEdge(step - 1, straightAt(step - 1), rise);
      if (moved !== null) for (const offset of [-rise, rise]) addEdge(step, moved, offset);
      wasMoved = moved !== null;
    }
    bent.push(toX, toY);
    return bent;
  };
}

/** Null if it touches no event, or if there is no room on either side of that event. `pixels`: those of the events, in order. */
function moveAside({ x, slant }: Crossing, pixels: readonly number[]): Crossing | null {
  if (pixels.length === 0) return null;
  const nearest = countBefore(pixels.length - 1, (at) => pixels[at] + pixels[at + 1] < 2 * x);
  const offset = x - pixels[nearest];
  /** A distance along the row is this much longer than that to the arrow. */
  const stretch = Math.sqrt(1 + slant * slant);
  if (Math.abs(offset) >= clearance.least * stretch) return null;
  const roomOn = (side: number): number => Math.abs((pixels[nearest + side] ?? Infinity) - pixels[nearest]) / 2;
  const nearSide = offset < 0 ? -1 : 1;
  const side = roomOn(nearSide) >= clearance.least ? nearSide : -nearSide;
  const shift = Math.min(roomOn(side), clearance.wanted * stretch, maxShift);
  if (shift < clearance.least) return null;
  const flattest = Math.sqrt((shift / clearance.least) ** 2 - 1);
  return { x: pixels[nearest] + side * shift, slant: Math.min(slant, flattest) };
}
