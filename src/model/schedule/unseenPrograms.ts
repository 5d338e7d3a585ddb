// Names the programs of a command whose writes the scheduler can't see, because it is not loaded into them.

import { refusesPreload } from '../contract/permission.ts';
import { wordsOf } from '../texts/copyNames.ts';

const shells = /^(?:ba|da|z)?sh$/;
const commands = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|>&|[^;|&\n"'\\])+/gs;
const quoted = /"(?:\\.|[^"\\])*"|'[^']*'/gs;
/** A POSIX shell runs these itself, and they reach nothing but its own state and output. */
const builtIns: readonly string[] = [
  ':',
  '[',
  'cd',
  'echo',
  'exit',
  'export',
  'false',
  'printf',
  'pwd',
  'set',
  'test',
  'true',
  'unset',
  'wait',
];
/** The shell runs further commands for these words. Any other plain name that is not on the PATH fails with exit code 127. */
const runsCommands = /^(?:alias|builtin|case|command|coproc|do|elif|else|eval|for|function|if|select|source|then|time|trap|until|while)$/;
const harmlessRedirections = />&\d|>\s*\/dev\/null/g;
/** A script for Node.js, or the wrapper that a package manager such as pnpm writes for one. */
const nodeScript = /^#!.*(?:\bnode\b|\nbasedir=)/;

export interface ProgramLookup {
  readonly nodeOptions: string | undefined;
  readonly nodePath: string;
  readonly isWindows: boolean;
  /** The first bytes of the file of a program. Undefined if it is not found. */
  startOf(program: string): string | undefined;
}

export function isShellLine([file = '', option]: readonly string[]): boolean {
  return shells.test(nameOf(file)) && option === '-c';
}

/** The scheduler needs its own files and the internals of Node.js, so a script file refuses it just as `-e` refuses any preload. */
export function refusesScheduler(command: readonly string[], nodeOptions: string | undefined): boolean {
  return refusesPreload([...command, '-e'], nodeOptions);
}

/** Returns only the names of files that exist, because other words of a command may be secret. */
export function unseenProgramsOf(command: readonly string[], lookup: ProgramLookup): readonly string[] {
  const isRefused = refusesScheduler(command, lookup.nodeOptions);
  const namesOf = (words: readonly string[], ifNotFound: readonly string[]): readonly string[] => {
    const [program, ...args] = words.filter((word) => !/^\w+=|^exec$/.test(word));
    if (program === undefined) return [];
    const name = nameOf(program);
    const isNode = /^node(?:js|\.exe)?$/.test(name) || program === lookup.nodePath;
    // Native code starts the script of `--run`.
    if (isNode) return mayRunPackageScript(args) ? [`${name} --run`] : isRefused ? [name] : [];
    const start = lookup.startOf(program);
    if (start === undefined) return ifNotFound;
    return nodeScript.test(start) && !isRefused ? [] : [name];
  };
  const own = [nameOf(command[0]!)];
  // Windows has further rules for finding a program.
  if (!isShellLine(command)) return namesOf(command, lookup.isWindows ? own : []);
  const changesPath = String(command[2]).includes('PATH');
  return (String(command[2]).match(commands) ?? []).flatMap((part) => {
    const writesFile = part.replaceAll(quoted, '').replaceAll(harmlessRedirections, '').includes('>');
    const hidesProgram = /\$\(|`|NODE_OPTIONS/.test(part);
    const words = wordsOf(part);
    const [first = ''] = words;
    const isPlainName = /^\w[\w.-]*$/.test(first) && first !== 'exec' && !runsCommands.test(first) && !changesPath;
    const started = builtIns.includes(first) ? [] : namesOf(words, isPlainName ? [] : own);
    return [...started, ...(writesFile || hidesProgram ? own : [])];
  });
}

/** `--run` belongs to the program only after a word that is surely its file: one that is neither an option nor the value of one. */
function mayRunPackageScript(args: readonly string[]): boolean {
  const runAt = args.findIndex((word) => /^--run(?:=|$)/.test(word));
  const isFile = (word: string, at: number): boolean => !/^[-$]/.test(word) && !/^[-$][^=]*$/.test(args[at - 1] ?? '');
  return runAt >= 0 && !args.slice(0, runAt).some(isFile);
}

function nameOf(path: string): string {
  return path.split(/[\\/]/).at(-1)!;
}
