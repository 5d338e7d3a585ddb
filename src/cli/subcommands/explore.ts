// `trace-concurrency explore`: chooses a kind of search by its flag, and refuses the options of the others.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { allOrdersMode } from '../explore/modes/allOrders.ts';
import { delaysMode } from '../explore/modes/delays.ts';
import { duplicateMode } from '../explore/modes/duplicate.ts';
import { faultsMode } from '../explore/modes/faults.ts';
import { retryMode } from '../explore/modes/retry.ts';
import { stepMode } from '../explore/modes/step.ts';
import type { Installation } from '../installation.ts';
import { findMode, namesIn, type Subcommand } from '../subcommand.ts';

/** `--step` comes before `--faults`, because it accepts that option. */
const modes: Readonly<Record<string, Subcommand>> = {
  all: allOrdersMode,
  duplicate: duplicateMode,
  retry: retryMode,
  step: stepMode,
  faults: faultsMode,
};

export const exploreSubcommand: Subcommand = {
  help: delaysMode.help,
  options: Object.assign({}, delaysMode.options, ...Object.values(modes).map(({ options }) => options)),
  modes,
  stopsAtPositional: true,
  run: explore,
};

function explore(parsed: ParsedOptions, installation: Installation): void | Promise<void> {
  const given = namesIn(parsed);
  const [flag, mode] = findMode(exploreSubcommand, given) ?? [null, delaysMode];
  const stray = given.find((name) => !(name in mode.options));
  if (stray !== undefined) throw new UsageError(flag === null ? describeMissingMode(stray) : `--${stray} can't be used with --${flag}`);
  if (given.includes('json') && given.includes('markdown')) throw new UsageError('expected one format, found --json --markdown');
  return mode.run(parsed, installation);
}

function describeMissingMode(option: string): string {
  const flags = Object.keys(modes).filter((flag) => option in modes[flag]!.options);
  return `--${option} needs ${new Intl.ListFormat('en', { type: 'disjunction' }).format(flags.map((flag) => `--${flag}`))}`;
}
