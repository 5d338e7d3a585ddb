// Reads what a subcommand is to run: a program for Node.js, or a command.

import { existsSync } from 'node:fs';
import type { RunRequest } from '../../host/launch/runTraced.ts';
import { isCommand, isCommandFile } from '../../host/system/commands.ts';
import type { ParsedOptions } from './options.ts';
import { UsageError } from './usageError.ts';

/** @throws UsageError if there is none */
export function readProgram(parsed: ParsedOptions): Pick<RunRequest, 'kind' | 'command' | 'cwd' | 'environment' | 'node'> {
  const [first, ...rest] = parsed.positionals;
  const kind = parsed.hasSeparator || (first !== undefined && namesCommand(first)) ? 'command' : 'program';
  if (first === undefined) throw new UsageError(`expected a ${kind} to run, found nothing`);
  return { kind, command: [first, ...rest], cwd: process.cwd(), environment: process.env, node: parsed.values.get('node') };
}

/** Node.js tries these for its main script. */
const implicitExtensions = ['', '.js', '.json', '.node'];

/** A command needs no `--`, which npm's scripts for PowerShell drop. A script or a folder with its name goes first. */
export function namesCommand(word: string): boolean {
  const isScript = !isCommandFile(word) && implicitExtensions.some((extension) => existsSync(word + extension));
  return !isScript && isCommand(word, process.env);
}
