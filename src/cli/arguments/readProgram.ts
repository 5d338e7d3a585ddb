// Reads what a subcommand is to run: a program for Node.js, or a command.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname, resolve } from 'node:path';
import type { RunRequest } from '../../host/launch/runTraced.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { isCommand, isCommandFile } from '../../host/system/commands.ts';
import { withVariables } from '../../host/system/environment.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { commandOfCluster } from '../../model/contract/cluster.ts';
import { recordingOptions } from '../../model/contract/runOptions.ts';

/** @throws UsageError if there is none */
export function readProgram(
  parsed: ParsedOptions,
  environment: NodeJS.ProcessEnv = process.env,
): Pick<RunRequest, 'kind' | 'command' | 'cwd' | 'environment' | 'node'> {
  const [first, ...rest] = parsed.positionals;
  // Many clusters have a file node.js, which `node main.js` does not mean.
  const isNodeCommand = first === 'node' && isScript(rest[0]);
  const kind = parsed.hasSeparator || isNodeCommand || (first !== undefined && namesCommand(first, environment)) ? 'command' : 'program';
  if (kind === 'program' && (first === undefined || findScript(resolve(first)) === null)) rejectMisplacedProgram(parsed);
  if (first === undefined) throw new UsageError(`expected a ${kind} to run, found nothing`);
  if (isAssignment(first))
    throw new UsageError(
      `expected a ${kind} to run, found the variable ${first.split('=')[0]}; set it in your shell, before "trace-concurrency"`,
    );
  return { kind, command: [first, ...rest], cwd: process.cwd(), environment, node: parsed.values.get('node') };
}

function isScript(word: string | undefined): boolean {
  return word !== undefined && /\.[cm]?[jt]sx?$/.test(word) && existsSync(word);
}

/** For a program that is missing. @throws UsageError if an option has taken its name as a value, or has left a value in its place */
function rejectMisplacedProgram({ values, flags, positionals: [first, second] }: ParsedOptions): void {
  const option = Object.keys(recordingOptions).find((name) => recordingOptions[name]!.field && isScript(values.get(name)));
  if (option !== undefined) {
    const advice = option === 'message-fields' ? '; to record the values of variables, use --variables' : '';
    throw new UsageError(`--${option} needs a name before the program, and took ${values.get(option)} for that name${advice}`);
  }
  if (flags.has('variables') && isScript(second))
    throw new UsageError(`--variables takes no value, so ${first} would be the program; to choose files, use --variables-in`);
}

/** With `--start`, the command is that of a cluster. @throws UsageError if there is none */
export function readProgramOrCluster(parsed: ParsedOptions): ReturnType<typeof readProgram> {
  const starts = parsed.lists?.get('start');
  if (starts === undefined) return readProgram(parsed);
  const program = parsed.positionals.length === 0 ? null : readProgram(parsed);
  const client = program === null ? [] : [...(program.kind === 'command' ? ['--'] : []), ...program.command];
  const command = commandOfCluster({ starts, client }) as RunRequest['command'];
  return { kind: 'command', command, cwd: process.cwd(), environment: process.env, node: parsed.values.get('node') };
}

/**
 * As {@link readProgramOrCluster}, and takes variables before a single program, as in `PORT=1 node app.js`. They are no part of the
 * command, so this does not suit a command that is saved to be replayed.
 */
export function readProgramWithVariables(parsed: ParsedOptions): ReturnType<typeof readProgram> {
  const count = parsed.positionals.findIndex((word) => !isAssignment(word));
  if (count <= 0 || parsed.lists?.has('start')) return readProgramOrCluster(parsed);
  const variables = Object.fromEntries(parsed.positionals.slice(0, count).map((word) => word.split(/=(.*)/s, 2)));
  const hasSeparator = parsed.positionals[count] === '--';
  const positionals = parsed.positionals.slice(hasSeparator ? count + 1 : count);
  return readProgram({ ...parsed, positionals, hasSeparator: hasSeparator || parsed.hasSeparator }, withVariables(process.env, variables));
}

/** A script with such a name goes first. */
function isAssignment(word: string): boolean {
  return /^[a-z_]\w*=/i.test(word) && findScript(resolve(word)) === null;
}

function findScript(path: string): string | null {
  const typeScript = ['', '/index'].flatMap((name) => ['.ts', '.tsx', '.mts', '.cts'].map((extension) => path + name + extension));
  return typeScript.find(existsSync) ?? valueOrNull(() => createRequire(path).resolve(path));
}

/** A command needs no `--`, which npm's scripts for PowerShell drop. A script that Node.js finds under this name goes first. */
export function namesCommand(word: string, environment: NodeJS.ProcessEnv = process.env): boolean {
  if (!isCommand(word, environment)) return false;
  const path = resolve(word);
  const script = findScript(path);
  // On Windows, npm puts a shell script without an extension beside each batch file.
  return script === null || isCommandFile(word) || (extname(script) === '' && isCommand(path, environment));
}
