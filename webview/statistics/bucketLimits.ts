// The limits of a histogram's buckets as text.

import type { Nanoseconds } from '../../src/model/units.ts';
import type { Bucket } from '../../src/protocol/statistics.ts';
import { rounded } from '../../src/text/numberFormat.ts';

const units = Object.entries({ s: 1e9, ms: 1e6, µs: 1e3, ns: 1 });

/** Limits are round, so they are exact without trailing zeros: `1.5 ms`, `20 ms`. */
export function formatLimit(ns: Nanoseconds): string {
  const [unit, unitNs] = units.find(([, size]) => ns >= size) ?? ['ns', 1];
  return `${ns % unitNs === 0 ? ns / unitNs : rounded(ns / unitNs, 1)} ${unit}`;
}

/** Restricts a query to the durations of a bucket. */
export function queryOfBucket(query: string, { fromNs, toNs }: Bucket): string {
  return `${query} >= ${formatLimit(fromNs)} < ${formatLimit(toNs)}`;
}
