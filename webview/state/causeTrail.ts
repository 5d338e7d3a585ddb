// Walking along causes and effects. The trail remembers the way, so that the opposite key leads back.

import type { Row } from '../../src/layout/geometry.ts';
import type { CauseStep, Causes, ThreadLanes } from '../../src/protocol/causes.ts';

export type Direction = 'cause' | 'effect';

export interface Trail {
  readonly direction: Direction;
  /** From where the walk began, without the selection. */
  readonly steps: readonly CauseStep[];
}

/** A step that the user can go to, and the trail after that. */
export interface Move {
  readonly step: CauseStep;
  readonly trail: Trail;
}

export const noTrail: Trail = { direction: 'cause', steps: [] };
const maxShownSteps = 4;

/** One for each of the listed causes or effects. */
export function movesOn(causes: Causes, trail: Trail, direction: Direction): readonly Move[] {
  const { steps } = causes[direction];
  const passed = [...(trail.direction === direction ? trail.steps : []), causes.own];
  // Causes form a chain, but effects are alternatives.
  return steps.map((step, at) => ({ step, trail: { direction, steps: passed.concat(direction === 'cause' ? steps.slice(0, at) : []) } }));
}

/** To the last steps that a walk in `direction` has passed, the nearest last. */
export function movesBack({ direction: walked, steps }: Trail, direction: Direction): readonly Move[] {
  const last = walked === direction ? steps.slice(-maxShownSteps) : [];
  return last.map((step, at) => ({ step, trail: { direction, steps: steps.slice(0, at - last.length) } }));
}

/** Undefined at the end of the chain. */
export function nextMove(causes: Causes, trail: Trail, direction: Direction): Move | undefined {
  return movesBack(trail, direction === 'cause' ? 'effect' : 'cause').at(-1) ?? movesOn(causes, trail, direction).at(0);
}

const threadRows = new WeakMap<readonly Row[], ReadonlyMap<number, number>>();

/** The strip of a thread, or else that of its band; −1 if neither is shown. */
export function stripOf(rows: readonly Row[], { lane, band }: ThreadLanes): number {
  const byLane = threadRows.get(rows) ?? new Map(rows.flatMap((row, at) => (row.kind === 'thread' ? [[row.lane, at]] : [])));
  threadRows.set(rows, byLane);
  return byLane.get(lane) ?? byLane.get(band) ?? -1;
}
