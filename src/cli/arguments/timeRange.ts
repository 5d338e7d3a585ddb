// The options `--from` and `--to`, which choose a part of a run.

import type { OptionKinds, ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { parseDuration } from '../../model/texts/quantities.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';

export const timeRangeOptions: OptionKinds = { from: 'value', to: 'value' };

/** Returns the whole run if neither option is given. @throws UsageError for invalid times */
export function parseTimeRange({ values }: ParsedOptions): TimeRange {
  const timeOf = (option: 'from' | 'to', otherwise: number): number => {
    const text = values.get(option);
    const time = text === undefined ? otherwise : parseDuration(text);
    if (time === null) throw new UsageError(`--${option}: expected a time since the start of the run, such as 90s, found "${text}"`);
    return time;
  };
  const range = { fromNs: timeOf('from', 0), toNs: timeOf('to', Infinity) };
  if (range.fromNs >= range.toNs) throw new UsageError('expected --from to be before --to');
  return range;
}
