// Ticks: pauses that move `Date` to the next millisecond between two of its readings.

import { beforeStart } from './schedule.ts';

export const tickMs = 1;

/** The id of its delay. A reading has an id like that of an operation, `<site>.<n>`, but no steps. */
export function tickId(earlier: string, later: string): string {
  return `${later}~${earlier}${beforeStart}`;
}

/** The earlier and the later reading; undefined if this delay is no tick. */
export function readingsOfTick(id: string): readonly [earlier: string, later: string] | undefined {
  const [later, earlier] = id.replace(beforeStart, '').split('~');
  return earlier === undefined ? undefined : [earlier, later!];
}
