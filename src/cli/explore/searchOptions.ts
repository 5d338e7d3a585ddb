// The options that the searches share: their kinds and their readers.

import type { OptionKinds, ParsedOptions } from '../../host/options/parseOptions.ts';
import { readIncluded, readQuantity, readVariables, variablesOptions } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { defaultRuns } from '../../model/schedule/report.ts';
import { readProgramOrCluster } from '../arguments/readProgram.ts';
import { readConsent } from './consentOptions.ts';
import { readFailOn } from './faults/options.ts';
import { readCount, readMs, readReset } from './optionValues.ts';
import type { ExploreRequest } from './session.ts';

/** Every mode has these. */
export const commonOptions: OptionKinds = {
  allow: 'list',
  include: 'list',
  timeout: 'value',
  'in-place': 'flag',
  out: 'value',
  'fail-on': 'values',
  json: 'flag',
  node: 'value',
};

/** For the modes that try many schedules. */
export const searchOptions: OptionKinds = {
  ...commonOptions,
  runs: 'value',
  for: 'value',
  seed: 'value',
  jobs: 'value',
  ask: 'flag',
  'no-timeline': 'flag',
  markdown: 'flag',
  progress: 'flag',
  ...variablesOptions,
};

/** `defaultSearchMs`: the time limit without `--runs` and `--for`. If it is null, the default number of runs applies. @throws UsageError */
export function readSearch(parsed: ParsedOptions, defaultSearchMs: number | null = null): Omit<ExploreRequest, 'signal' | 'onProgress'> {
  const maxRuns = readCount(parsed, 'runs');
  const searchMs = readMs(parsed, 'for') ?? (maxRuns === null ? defaultSearchMs : null);
  const variables = readVariables(parsed);
  if (variables.variablesIn !== undefined && parsed.flags.has('no-timeline'))
    throw new UsageError("--variables can't be used with --no-timeline, which records no trace");
  return {
    ...readProgramOrCluster(parsed),
    ...variables,
    ...readIncluded(parsed),
    isInPlace: parsed.flags.has('in-place'),
    seed: readQuantity(parsed, 'seed', (text) => (/^\d{1,12}$/.test(text) ? Number(text) : null), 'a whole number') ?? 0,
    maxRuns: maxRuns ?? (searchMs === null ? defaultRuns : null),
    searchMs,
    jobs: readCount(parsed, 'jobs'),
    reset: readReset(parsed),
    consent: readConsent(parsed),
    limitMs: readMs(parsed, 'timeout'),
    out: parsed.values.get('out'),
    recordsTimelines: !parsed.flags.has('no-timeline'),
  };
}

/** For the modes that always fail on an error, so that only `doubt` changes anything. @throws UsageError */
export function readFailsOnDoubt(parsed: ParsedOptions): boolean {
  const value = parsed.values.get('fail-on');
  if (value === undefined) return false;
  if (readFailOn(parsed).includes('doubt')) return true;
  throw new UsageError(`--fail-on: expected doubt, found ${JSON.stringify(value)}. The other values need --faults`);
}
