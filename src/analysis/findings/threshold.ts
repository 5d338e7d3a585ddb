// The numbers that decide whether a rule reports something. The page of the rule lists them, and its help quotes them.

import type { Nanoseconds } from '../../model/units.ts';

export interface Threshold {
  readonly value: number;
  /** The value as the help says it: `250 ms`, `1,000`, `25%`. */
  readonly text: string;
  /** What the value decides, and why, in English sentences. */
  readonly meaning: string;
}

export type Thresholds<Name extends string = string> = Readonly<Record<Name, Threshold>>;

export function duration(value: Nanoseconds, meaning: string): Threshold {
  return { value, text: value >= 1e9 ? `${value / 1e9} s` : `${value / 1e6} ms`, meaning };
}

export function count(value: number, meaning: string): Threshold {
  // `toLocaleString` would load the data of ICU at each start.
  return { value, text: String(value).replace(/\B(?=(\d{3})+$)/g, ','), meaning };
}

export function share(value: number, meaning: string): Threshold {
  return { value, text: `${Math.round(value * 100)}%`, meaning };
}
