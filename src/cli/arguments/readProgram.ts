// Reads what a subcommand is to run: a program, or a command after `--`.

import type { RunRequest } from '../../host/launch/runTraced.ts';
import type { ParsedOptions } from './options.ts';
import { UsageError } from './usageError.ts';

/** @throws UsageError if there is none */
export function readProgram(parsed: ParsedOptions): Pick<RunRequest, 'kind' | 'command' | 'cwd' | 'environment' | 'node'> {
  const kind = parsed.hasSeparator ? 'command' : 'program';
  const [first, ...rest] = parsed.positionals;
  if (first === undefined) throw new UsageError(`expected a ${kind} to run, found nothing`);
  return { kind, command: [first, ...rest], cwd: process.cwd(), environment: process.env, node: parsed.values.get('node') };
}
