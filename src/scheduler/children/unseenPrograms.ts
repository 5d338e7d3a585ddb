// Looks up the programs of a child process, to name those whose writes can't be seen.

import { basename, delimiter, resolve } from 'node:path';
import { unseenProgramsOf } from '../../model/schedule/unseenPrograms.ts';
import type { FileLookup } from '../files/fileLookup.ts';
import { commandOf, environmentOf, type Spawned } from './passOn.ts';

export function findUnseenPrograms(spawned: Spawned, lookup: FileLookup): readonly string[] {
  const { PATH = '/usr/bin:/bin', NODE_OPTIONS: nodeOptions } = environmentOf(spawned);
  const startOf = (program: string): string | undefined => {
    const folders = program === basename(program) ? PATH.split(delimiter) : [''];
    const paths = folders.map((folder) => resolve(String(spawned.cwd ?? ''), folder, program));
    const path = paths.find((each) => lookup.inodeOf(each)?.type === 'file');
    return path && lookup.startOf(path);
  };
  return unseenProgramsOf(commandOf(spawned), {
    nodeOptions,
    nodePath: process.execPath,
    isWindows: process.platform === 'win32',
    startOf,
  });
}
