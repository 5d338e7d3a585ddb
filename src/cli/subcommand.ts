// What each subcommand of the command line defines.

import type { OptionKinds, ParsedOptions } from '../host/options/parseOptions.ts';
import type { Installation } from './installation.ts';

export interface Subcommand {
  readonly help: string;
  /** In addition to `--help`, which every subcommand has. */
  readonly options: OptionKinds;
  /** Whether everything after the first positional argument belongs to another program. */
  readonly stopsAtPositional?: true;
  /** @throws the errors that exitCodes.ts maps to exit codes */
  run(parsed: ParsedOptions, installation: Installation): void | Promise<void>;
}
