// `trace-concurrency look`: records a running program in full detail for a while.

import { lookCloser } from '../../host/runFolder/lookCloser.ts';
import { defaultLookNs } from '../../model/contract/levels.ts';
import { parseDuration } from '../../model/texts/quantities.ts';
import { formatDuration } from '../../text/format.ts';
import type { ParsedOptions } from '../arguments/options.ts';
import { changeRun } from '../arguments/runArgument.ts';
import { UsageError } from '../arguments/usageError.ts';
import { lookHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { showPath } from '../terminal/style.ts';

export const lookSubcommand: Subcommand = { help: lookHelp, options: { for: 'value' }, stopsAtPositional: false, run: look };

function look({ positionals, values }: ParsedOptions): void {
  const text = values.get('for');
  const durationNs = text === undefined ? defaultLookNs : parseDuration(text);
  if (durationNs === null) throw new UsageError(`--for: expected a duration such as 5s, 500ms or 2m, found ${JSON.stringify(text)}`);
  changeRun(positionals, (folder, { level }) => {
    if (level !== 'full') lookCloser(folder, durationNs);
    const effect = level === 'full' ? 'is already recorded in full detail' : `is recorded in full detail for ${formatDuration(durationNs)}`;
    process.stdout.write(`${showPath(folder)} ${effect}.\n`);
  });
}
