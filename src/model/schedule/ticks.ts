// Ticks: pauses that move `Date` to the next millisecond between two of its readings.

import { beforeStart } from './schedule.ts';

export const tickMs = 1;
/** The `api` of a site that reads a clock. */
export const clockApis = { date: 'Date', monotonic: 'clock' } as const;

export type Readings = readonly [earlier: string, later: string];

/** The id of its delay. A reading has an id like that of an operation, `<site>.<n>`, but no steps. */
export function tickId(earlier: string, later: string): string {
  return `${later}~${earlier}${beforeStart}`;
}

/** Undefined if this delay is not a tick. */
export function readingsOfTick(id: string): Readings | undefined {
  const [later, earlier] = id.replace(beforeStart, '').split('~');
  return earlier === undefined ? undefined : [earlier, later!];
}
