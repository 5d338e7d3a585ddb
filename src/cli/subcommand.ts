// What each subcommand of the command line defines.

import type { OptionKinds, ParsedOptions } from '../host/options/parseOptions.ts';
import type { Installation } from './installation.ts';

export interface Subcommand {
  readonly help: string;
  /** In addition to `--help`, which every subcommand has. */
  readonly options: OptionKinds;
  /** By the option that selects it. Each has its own help. */
  readonly modes?: Readonly<Record<string, Subcommand>>;
  /** Whether everything after the first positional argument belongs to another program. */
  readonly stopsAtPositional?: true;
  /** @throws the errors that exitCodes.ts maps to exit codes */
  run(parsed: ParsedOptions, installation: Installation): void | Promise<void>;
}

/** The names of the options that were given. */
export function namesIn({ flags, values, lists }: ParsedOptions): readonly string[] {
  return [...flags, ...values.keys(), ...(lists?.keys() ?? [])];
}

/** The first mode that one of these options selects. */
export function findMode({ modes = {} }: Subcommand, options: readonly string[]): readonly [flag: string, mode: Subcommand] | undefined {
  return Object.entries(modes).find(([flag]) => options.includes(flag));
}
