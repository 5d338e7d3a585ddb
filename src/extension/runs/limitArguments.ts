// Converts the settings that limit a recording to numbers or command line arguments.

import { defaultLimits, type RecordingLimits } from '../../model/contract/launch.ts';
import { parseCount, parseDuration, parseSize } from '../../model/texts/quantities.ts';

/** The values of the settings, such as `30s`; empty for no limit. */
export interface LimitTexts {
  readonly keep: string;
  readonly limit: string;
  readonly rate: string;
}

export interface LimitArguments {
  /** For example `['--keep', '30s', '--limit', '500MB']`. */
  readonly args: readonly string[];
  /** The settings with invalid values. */
  readonly invalid: readonly (keyof LimitTexts)[];
}

const parsers: Readonly<Record<keyof LimitTexts, (text: string) => number | null>> = {
  keep: parseDuration,
  limit: parseSize,
  rate: parseCount,
};

export function limitArguments(limits: LimitTexts): LimitArguments {
  const args: string[] = [];
  const invalid: (keyof LimitTexts)[] = [];
  for (const name of ['keep', 'limit', 'rate'] as const) {
    const text = limits[name];
    if (text === '') continue;
    if (parsers[name](text) === null) invalid.push(name);
    else args.push(`--${name}`, text);
  }
  return { args, invalid };
}

/** Ignores invalid values. */
export function parseLimits({ keep, limit, rate }: LimitTexts): RecordingLimits {
  return { keepNs: parseDuration(keep), bytes: parseSize(limit) ?? defaultLimits.bytes, recordsPerSecond: parseCount(rate) };
}
