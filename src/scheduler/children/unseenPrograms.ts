// Names the programs of a command whose writes the scheduler can't see, because it is not loaded into them.

import { basename, delimiter, resolve } from 'node:path';
import { wordsOf } from '../../model/texts/copyNames.ts';
import type { FileLookup } from '../files/fileLookup.ts';
import { environmentOf, type Spawned } from './passOn.ts';

const shells = /^(?:ba|da|z)?sh$/;
const commands = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|>&|[^;|&\n"'\\])+/gs;
const quoted = /"(?:\\.|[^"\\])*"|'[^']*'/gs;
const harmlessRedirections = />&\d|>\s*\/dev\/null/g;

/** Returns only the names of files that exist, because other words of a command may be secret. */
export function findUnseenPrograms(spawned: Spawned, lookup: FileLookup): readonly string[] {
  const { file, args, cwd } = spawned;
  const folders = (environmentOf(spawned).PATH ?? '/usr/bin:/bin').split(delimiter);
  const namesOf = ([program = '', ...rest]: readonly string[], ifNotFound: readonly string[]): readonly string[] => {
    const paths = (program === basename(program) ? folders : ['']).map((folder) => resolve(String(cwd ?? ''), folder, program));
    const path = paths.find((each) => lookup.inodeOf(each)?.type === 'file');
    const isNode = /^node(?:js|\.exe)?$/.test(basename(program)) || program === process.execPath;
    if (isNode) return rest.includes('--permission') ? [basename(program)] : [];
    if (path === undefined) return ifNotFound;
    return /^#!.*\bnode\b/.test(lookup.startOf(path)) ? [] : [basename(program)];
  };
  const own = [basename(file)];
  // Windows has further rules for finding a program.
  if (!shells.test(basename(file)) || args[1] !== '-c') return namesOf([file, ...args.slice(1)], process.platform === 'win32' ? own : []);
  return (String(args[2]).match(commands) ?? []).flatMap((command) => {
    const words = wordsOf(command).filter((word) => !/^\w+=|^exec$/.test(word));
    const writesFile = command.replaceAll(quoted, '').replaceAll(harmlessRedirections, '').includes('>');
    const hidesProgram = /\$\(|`|NODE_OPTIONS=/.test(command);
    return [...(words.length === 0 || words[0] === 'cd' ? [] : namesOf(words, own)), ...(writesFile || hidesProgram ? own : [])];
  });
}
