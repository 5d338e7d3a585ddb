// `trace-concurrency save`: writes what a run has kept so far as a trace, while the program continues.

import { saveRun } from '../../host/flight/saveRun.ts';
import type { ParsedOptions } from '../arguments/options.ts';
import { runArgument } from '../arguments/runArgument.ts';
import { saveHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { showPath } from '../terminal/style.ts';

export const saveSubcommand: Subcommand = { help: saveHelp, options: { out: 'value' }, stopsAtPositional: false, run: save };

function save({ positionals, values }: ParsedOptions): void {
  const { folder } = runArgument(positionals);
  process.stdout.write(`${showPath(saveRun(folder, values.get('out')))}\n`);
}
