// Finds and starts a command as the shell of the platform would, with its arguments unchanged.

import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import { basename, join, win32 } from 'node:path';
import { spawn } from 'cross-spawn';
import { describeSystemError, HostError } from '../errors.ts';
import { readPath, readVariable } from './environment.ts';
import { guardGroup } from './guards.ts';
import { hasProcessGroups } from './processes.ts';

/** The file that the command `node` starts. */
export const nodeFileName: string = process.platform === 'win32' ? 'node.exe' : 'node';

/** PATHEXT also lists scripts such as `.js`, which are no commands for us. */
const commandExtension = /\.(?:com|exe|bat|cmd)$/i;

/** Whether the name alone says that this is an executable or a batch file. */
export function isCommandFile(name: string, platform: NodeJS.Platform = process.platform): boolean {
  return platform === 'win32' && commandExtension.test(name);
}

/** The names that the file of a command can have, in the order in which the platform tries them. */
export function fileNamesOf(
  command: string,
  environment: NodeJS.ProcessEnv,
  platform: NodeJS.Platform = process.platform,
): readonly string[] {
  if (platform !== 'win32' || isCommandFile(command, platform)) return [command];
  const extensions = (readVariable(environment, 'PATHEXT', platform) || '.COM;.EXE;.BAT;.CMD').split(win32.delimiter);
  return extensions.filter((extension) => commandExtension.test(extension)).map((extension) => command + extension.toLowerCase());
}

/** All files of a command on the PATH, in its order. */
export function findOnPath(command: string, environment: NodeJS.ProcessEnv): readonly string[] {
  const names = fileNamesOf(command, environment);
  return readPath(environment).flatMap((folder) => names.map((name) => join(folder, name)).filter(isExecutable));
}

/** Whether the word is the name of a command on the PATH or, on Windows, the path of an executable or a batch file. */
export function isCommand(word: string, environment: NodeJS.ProcessEnv): boolean {
  if (process.platform === 'win32' && fileNamesOf(word, environment).some(isExecutable)) return true;
  return basename(word) === word && findOnPath(word, environment).length > 0;
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export interface CommandOptions extends Pick<SpawnOptions, 'cwd' | 'env' | 'shell'> {
  /** Its output is piped, and it has no input. Otherwise, it has the streams of this process. */
  readonly isCaptured: boolean;
  /** Signals of the terminal do not reach it, and `endTree` also finds its orphans. It is killed if this process dies. Windows has no such groups. */
  readonly hasOwnGroup: boolean;
}

/**
 * On Windows, a batch file such as npm runs in `cmd.exe`. Listen to `exit` at once: `started` only settles later.
 * @throws HostError COMMAND_NOT_FOUND, with which `started` also rejects
 */
export function startCommand(
  file: string,
  args: readonly string[],
  { isCaptured, hasOwnGroup, ...options }: CommandOptions,
): { readonly child: ChildProcess; readonly started: Promise<void> } {
  const failure = (cause: unknown): HostError =>
    new HostError('COMMAND_NOT_FOUND', `${file}: cannot be started: ${describeSystemError(cause)}`, { cause });
  try {
    const child = spawn(file, args, {
      ...options,
      stdio: isCaptured ? ['ignore', 'pipe', 'pipe'] : 'inherit',
      detached: hasOwnGroup && hasProcessGroups,
      windowsHide: isCaptured,
    });
    if (hasOwnGroup) child.once('exit', guardGroup(child.pid, 0));
    return { child, started: new Promise((done, fail) => child.once('spawn', done).on('error', (error) => fail(failure(error)))) };
  } catch (error) {
    throw failure(error);
  }
}

/** Whether {@link startCommand} has started a batch file. */
export function isBatch({ spawnfile }: ChildProcess): boolean {
  return process.platform === 'win32' && /\bcmd(?:\.exe)?$/i.test(spawnfile);
}
