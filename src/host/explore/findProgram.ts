// Says whether a command can be a node of a simulated cluster: only Node.js can be kept in lockstep, and away from real addresses.

import { readSync, realpathSync } from 'node:fs';
import { basename, resolve, sep } from 'node:path';
import { unseenProgramsOf } from '../../model/schedule/unseenPrograms.ts';
import { wordsOf } from '../../model/texts/copyNames.ts';
import { withDescriptor } from '../files/fileBytes.ts';
import type { CommandLine } from '../launch/startProgram.ts';
import { findOnPath, isExecutable } from '../system/commands.ts';
import { valueOrNull } from '../valueOrNull.ts';

export type ProgramKind = 'node' | 'other' | 'missing';

const shells = /^(?:ba|da|z)?sh$/;

/** A script of a shell counts as `node`, because it may start Node.js. So does a line with any command that counts. */
export function kindOfProgram(file: string, args: readonly string[], cwd: string, environment: NodeJS.ProcessEnv): ProgramKind {
  const path = file.includes('/') ? resolve(cwd, file) : findOnPath(file, environment)[0];
  if (path === undefined || !isExecutable(path)) return 'missing';
  if (shells.test(basename(path))) return args[0] === '-c' ? kindOfLine(args[1] ?? '', cwd, environment) : 'node';
  if (basename(path) === 'env') return kindOfLine(args.join(' '), cwd, environment);
  if (/^node/.test(basename(realpathSync(path))) || basename(path) === 'node') return 'node';
  return /^#!.*\b(?:node|(?:ba|da|z)?sh)\b/.test(startOfFile(path)) ? 'node' : 'other';
}

/** The shell reports a command that is missing. */
function kindOfLine(line: string, cwd: string, environment: NodeJS.ProcessEnv): ProgramKind {
  const kinds = line.split(/&&|\|\||[;|&\n]/).map((command) => {
    const [file = '', ...args] = wordsOf(command).filter((word) => !/^\w+=|^exec$/.test(word));
    return file === '' ? 'missing' : kindOfProgram(file, args, cwd, environment);
  });
  return kinds.includes('other') && !kinds.includes('node') ? 'other' : 'node';
}

/** Names the programs of a command of the run whose writes can't be seen. */
export function unseenProgramsIn([file, args, environment]: CommandLine, cwd: string): readonly string[] {
  // On Windows, even npm is a script of cmd.exe, whose lines are not read.
  if (sep !== '/') return [];
  const startOf = (program: string): string | undefined => {
    const path = program.includes('/') ? resolve(cwd, program) : findOnPath(program, environment)[0];
    return path !== undefined && isExecutable(path) ? startOfFile(path) : undefined;
  };
  const lookup = { nodeOptions: environment.NODE_OPTIONS, nodePath: process.execPath, isWindows: false, startOf };
  return unseenProgramsOf([file, ...args], lookup);
}

function startOfFile(path: string): string {
  const head = Buffer.alloc(128);
  valueOrNull(() => withDescriptor(path, (descriptor) => readSync(descriptor, head)));
  return head.toString('latin1');
}
