// Parses durations, sizes and counts from command-line options and settings.

const durations: Readonly<Record<string, number>> = { ms: 1e6, s: 1e9, m: 60e9, min: 60e9, h: 3600e9 };
const sizes: Readonly<Record<string, number>> = {
  '': 1,
  B: 1,
  KB: 1e3,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
};
const counts: Readonly<Record<string, number>> = { '': 1, k: 1e3, K: 1e3, M: 1e6 };

/** Converts a duration such as `30s` to nanoseconds. Returns null if it is invalid or 0. */
export function parseDuration(text: string): number | null {
  return parse(text, durations);
}

/** Converts a size such as `500MB` to bytes. Returns null if it is invalid or 0. */
export function parseSize(text: string): number | null {
  return parse(text, sizes);
}

/** Converts a count such as `200k` to a number. Returns null if it is invalid or 0. */
export function parseCount(text: string): number | null {
  return parse(text, counts);
}

function parse(text: string, units: Readonly<Record<string, number>>): number | null {
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-zA-Z]*)$/.exec(text) ?? [];
  const scale = Object.hasOwn(units, unit) ? units[unit]! : Number.NaN;
  const value = Math.round(Number(number || Number.NaN) * scale);
  return value > 0 && Number.isSafeInteger(value) ? value : null;
}
