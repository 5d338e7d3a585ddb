// Creates and resizes the selected area, for pointer and keyboard.

import type { Row } from '../../src/layout/geometry.ts';
import { spanOf } from '../../src/layout/timeWindow.ts';
import type { Area } from '../../src/protocol/statistics.ts';
import type { ViewState } from './viewState.ts';

type AreaState = Pick<ViewState, 'range' | 'position' | 'window' | 'rows'>;

/** The part of the visible time by which a key moves the end of the area. */
const timeStep = 0.05;

/** The keys of two rows and all rows between them; null if there are only headings. */
export function keysBetween(rows: readonly Row[], one: number, other: number): Area['rows'] {
  const inside = rows.slice(Math.max(0, Math.min(one, other)), Math.max(one, other) + 1).filter(({ kind }) => kind !== 'heading');
  return inside.length === 0 ? null : [...new Set(inside.map(({ key }) => key))];
}

/** The time and row of the selected item; without one, the visible time on all rows. */
export function initialArea({ position, window, rows }: AreaState): Area {
  const { fromNs, toNs } = position !== null && position.toNs > position.fromNs ? position : window;
  return { fromNs: Math.max(0, fromNs), toNs, rows: position && keysBetween(rows, position.row, position.row) };
}

export function moveAreaEnd(state: AreaState, by: 1 | -1): Area {
  const area = areaToResize(state);
  const toNs = area.toNs + by * timeStep * spanOf(state.window);
  return { ...area, fromNs: Math.max(0, Math.min(area.fromNs, toNs)), toNs: Math.max(area.fromNs, toNs) };
}

/** Adds the row below the area, or removes its last one. From a single row, it grows upward. */
export function moveAreaBottom(state: AreaState, by: 1 | -1): Area {
  const area = areaToResize(state);
  const all = keysBetween(state.rows, 0, state.rows.length) ?? [];
  const keys = new Set(area.rows ?? all);
  const first = all.findIndex((key) => keys.has(key));
  const last = all.findLastIndex((key) => keys.has(key)) + by;
  return first < 0 ? area : { ...area, rows: all.slice(Math.max(0, Math.min(first, last)), Math.max(first, last) + 1) };
}

function areaToResize(state: AreaState): Area {
  return state.position === null && state.range !== null ? state.range : initialArea(state);
}
