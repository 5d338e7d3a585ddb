// Reads the saved clusters of a project, and finds further ones in its npm scripts and its compound launches.

import { posix } from 'node:path';
import { isRecord } from '../../model/checks.ts';
import { subjectOf, wordsOf } from '../../model/texts/copyNames.ts';
import { asTexts } from '../parseSettings.ts';

/** An item of the setting `clusters`. */
export interface ClusterConfiguration {
  readonly name: string;
  /** Lines for the system's shell. */
  readonly start: readonly string[];
  /** A command and its arguments. */
  readonly client?: readonly string[];
  /** Relative to the workspace folder. */
  readonly cwd?: string;
}

const recordsIn = (value: unknown): readonly Readonly<Record<string, unknown>>[] => (Array.isArray(value) ? value.filter(isRecord) : []);

/** Leaves out the items without a command. */
export function parseClusters(setting: unknown): readonly ClusterConfiguration[] {
  return recordsIn(setting).flatMap(({ name, start, client, cwd }) => {
    const lines = asTexts(start).filter((line) => line.trim() !== '');
    if (lines.length === 0) return [];
    return { name: String(name ?? lines[0]), start: lines, client: asTexts(client), cwd: typeof cwd === 'string' ? cwd : '' };
  });
}

/** The scripts that run the same file with other arguments or variables. `cwd`: the folder of their package. */
export function clustersOfScripts(
  scripts: readonly (readonly [name: string, line: string])[],
  cwd: string,
): readonly ClusterConfiguration[] {
  const single = scripts.filter(([name, line]) => /^[\w:.-]+$/.test(name) && !/[&|;]/.test(line) && !wordsOf(line).includes('--test'));
  const isFile = (word: string): boolean => /\.[cm]?[jt]sx?$/.test(word);
  // `node a.js` and `nodemon a.js` are two ways to run one node. `example/main.js` and `bench/main.js` are two programs.
  const shapeOf = (line: string): string =>
    `${wordsOf(line).find((word) => !word.includes('='))} ${wordsOf(line).length} ${wordsOf(line).find((word) => isFile(word) && !word.includes('='))}`;
  return [...Map.groupBy(single, ([, line]) => shapeOf(line)).values()].flatMap((copies) => {
    const name = subjectOf(wordsOf(copies[0]![1]));
    if (!isFile(name) || new Set(copies.map(([, line]) => line)).size < Math.max(2, copies.length)) return [];
    return { name, start: copies.map(([script]) => `npm run ${script}`), ...(cwd !== '' && { cwd }) };
  });
}

/** The compounds of `launch.json` whose configurations all launch Node.js in one folder, without what only a debugger can do. */
export function clustersOfCompounds(compounds: unknown, configurations: unknown): readonly ClusterConfiguration[] {
  return recordsIn(compounds).flatMap(({ name, configurations: members }) => {
    const launches = asTexts(members).map((member) => recordsIn(configurations).find((each) => each.name === member) ?? {});
    const [cwd = '.', ...others] = new Set(launches.map((launch) => relative(String(launch.cwd ?? '.'), '.')));
    const start = launches.map((launch) => lineOf(launch, cwd) ?? '');
    if (start.length < 2 || start.includes('') || others.length > 0 || cwd.includes('$')) return [];
    return { name: String(name), start, ...(cwd !== '.' && { cwd }) };
  });
}

function lineOf(launch: Readonly<Record<string, unknown>>, cwd: string): string | null {
  const { type, request, runtimeExecutable = 'node', runtimeArgs, program, args, env } = launch;
  if (!/^(?:pwa-)?node$/.test(String(type)) || request !== 'launch' || launch.envFile || launch.preLaunchTask) return null;
  const variables = Object.entries(isRecord(env) ? env : {}).filter(([, value]) => value !== null);
  const words = [runtimeExecutable, ...asTexts(runtimeArgs), ...(program === undefined ? [] : [program]), ...asTexts(args)].map((word) =>
    relative(String(word), cwd),
  );
  // These signs mean something within the quotes of one of the shells, or are variables of VS Code.
  if (/["$`%!\\\n]/.test([...variables.flat(), ...words].join())) return null;
  const quote = (word: string): string => (/^[\w./:=@,+-]+$/.test(word) ? word : `"${word}"`);
  const rest = typeof args === 'string' ? [args] : [];
  return [...variables.map(([name, value]) => `${name}=${quote(String(value))}`), ...words.map(quote), ...rest].join(' ');
}

/** A path in the workspace folder, as seen from `cwd`. Other words stay. */
function relative(word: string, cwd: string): string {
  const root = /^\$\{workspace(?:Folder|Root)\}/;
  return root.test(word)
    ? posix.relative(posix.join('/', cwd), posix.join('/', word.replace(root, '').replaceAll('\\', '/'))) || '.'
    : word;
}
