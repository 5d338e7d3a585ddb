// Reads the options of `explore --duplicate`.

import type { ParsedOptions } from '../../../host/options/parseOptions.ts';
import { UsageError } from '../../../host/options/usageError.ts';

const ownOptions: readonly string[] = [
  'duplicate',
  'allow',
  'ask',
  'out',
  'timeout',
  'fail-on',
  'reset',
  'in-place',
  'start',
  'json',
  'markdown',
  'progress',
  'node',
];

/** @throws UsageError for an option of another search */
export function refuseOtherOptions({ flags, values, lists }: ParsedOptions): void {
  const stray = [...flags, ...values.keys(), ...(lists?.keys() ?? [])].find((name) => !ownOptions.includes(name));
  if (stray !== undefined) throw new UsageError(`--${stray} can't be used with --duplicate, which runs the command once`);
  const failOn = values.get('fail-on');
  if (failOn !== undefined && failOn !== 'doubt')
    throw new UsageError(`--fail-on: expected doubt with --duplicate, found ${JSON.stringify(failOn)}`);
}
