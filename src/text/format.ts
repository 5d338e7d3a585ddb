// Formats numbers, times and sizes for the timeline. The examples are in English; numberFormat.ts adapts them to the display language.

import type { Nanoseconds } from '../model/units.ts';
import { fixed, grouped } from './numberFormat.ts';

export const microsecond = 1_000;
const millisecond = 1_000_000;
const second = 1_000_000_000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

/**
 * Formats a duration with three significant digits: `812 ns`, `12.4 µs`, `38.4 ms`, `1.24 s`. From one minute on, with two units: `2 min 5
 * s`, `3 h 20 min`.
 * An unknown duration (NaN) is `–`.
 */
export function formatDuration(ns: Nanoseconds): string {
  if (Number.isNaN(ns)) return '–';
  if (ns < 0) return `−${formatDuration(-ns)}`;
  if (ns < 999.5) return `${ns < 99.95 && !Number.isInteger(ns) ? significant(ns) : Math.round(ns)} ns`;
  if (ns < 999.5 * microsecond) return `${significant(ns / microsecond)} µs`;
  if (ns < 999.5 * millisecond) return `${significant(ns / millisecond)} ms`;
  if (ns < 59.95 * second) return `${significant(ns / second)} s`;
  if (ns < hour - second / 2) return twoUnits(ns, minute, 'min', second, 's');
  if (ns < day - minute / 2) return twoUnits(ns, hour, 'h', minute, 'min');
  return twoUnits(ns, day, 'd', hour, 'h');
}

/** Three significant digits of a number below 1,000. */
function significant(value: number): string {
  if (value < 9.995) return fixed(value, 2);
  if (value < 99.95) return fixed(value, 1);
  return fixed(value, 0);
}

function twoUnits(ns: number, large: number, largeName: string, small: number, smallName: string): string {
  const smalls = Math.round(ns / small);
  const ratio = large / small;
  const rest = smalls % ratio;
  const whole = `${formatCount(Math.floor(smalls / ratio))} ${largeName}`;
  return rest === 0 ? whole : `${whole} ${rest} ${smallName}`;
}

/** Formats an integer with separators: `1,318`. */
export function formatCount(count: number): string {
  const digits = Math.abs(Math.round(count)).toString();
  return count < 0 && digits !== '0' ? `−${grouped(digits)}` : grouped(digits);
}

/** Formats a count with its noun in English: `1 task`, `1,318 tasks`. */
export function formatQuantity(count: number, one: string, many: string = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** Formats a size in decimal units: `812 B`, `12.4 kB`, `1.24 MB`. An unknown size, given as a negative number, is `–`. */
export function formatBytes(bytes: number): string {
  if (!(bytes >= 0)) return '–';
  if (bytes < 999.5) return `${Math.round(bytes)} B`;
  if (bytes < 999.5e3) return `${significant(bytes / 1e3)} kB`;
  if (bytes < 999.5e6) return `${significant(bytes / 1e6)} MB`;
  return bytes < 999.5e9 ? `${significant(bytes / 1e9)} GB` : `${formatCount(bytes / 1e9)} GB`;
}

/** Formats a fraction as a percentage: `61%`; `<1%` if it is below 1 %. */
export function formatPercent(part: number): string {
  if (Number.isNaN(part)) return '–';
  const percent = Math.round(part * 100);
  return part > 0 && percent === 0 ? '<1%' : `${percent}%`;
}

const shortUnits = [
  ['s', second],
  ['ms', millisecond],
  ['µs', microsecond],
  ['ns', 1],
] as const;
const longUnits = [
  ['d', day],
  ['h', hour],
  ['min', minute],
] as const;

/**
 * Formats a point in time in the units of a duration, with at least three significant digits: `38.4 ms`, `1.284 s`, `3 h 20 min 5.120 s`.
 * @param resolutionNs - times that are this far apart get different texts. A millisecond if it is unknown or 0
 */
export function formatInstant(ns: Nanoseconds, resolutionNs?: Nanoseconds): string {
  if (!Number.isFinite(ns)) return '–';
  const stepNs = 10 ** Math.floor(Math.log10(Math.max(1, Math.min(resolutionNs || millisecond, Math.abs(ns) / 100, second))));
  const roundedNs = Math.round(ns / stepNs) * stepNs;
  return formatTick(roundedNs, stepNs, Math.abs(roundedNs));
}

/** Formats a multiple of `stepNs` with the decimals that the step needs. Times with the same `largestNs` get the same unit. */
export function formatTick(ns: Nanoseconds, stepNs: Nanoseconds, largestNs: Nanoseconds): string {
  if (ns === 0) return '0 s';
  if (ns < 0) return `−${formatTick(-ns, stepNs, largestNs)}`;
  const parts: string[] = [];
  let rest = ns;
  for (const [name, size] of longUnits) {
    if (rest >= size) parts.push(`${formatCount(Math.floor(rest / size))} ${name}`);
    rest %= size;
  }
  const [name, size] = shortUnits.find((unit) => unit[1] <= largestNs) ?? shortUnits[3];
  const decimals = Math.max(0, Math.ceil(Math.log10(size / stepNs) - 1e-9));
  if (rest > 0 || decimals > 0) parts.push(`${fixed(rest / size, decimals)} ${name}`);
  return parts.join(' ');
}

/** `38%`, or `≥ 38%` for a lower bound. */
export function formatShare({ share, isLowerBound }: { readonly share: number; readonly isLowerBound?: boolean }): string {
  return `${isLowerBound ? '≥ ' : ''}${formatPercent(share)}`;
}
