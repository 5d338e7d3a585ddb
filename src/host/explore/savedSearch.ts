// Writes and reads the state from which a search of all orders continues.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { describeSystemError, HostError, reportAsUnwritable } from '../errors.ts';
import { writePrivateFile } from '../files/atomicFile.ts';
import { commandLine } from '../launch/startProgram.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { findMapFolder } from './plugAndPlay.ts';
import { restoreFolderOf, stemOf } from './savedFailure.ts';
import { findTop } from './scratchCopy.ts';
import type { CommandRequest } from './slots.ts';

/** Hashes of all that decides the orders of a program. "All" would be false if one of them changed in the middle of a search. */
export interface SearchIdentity {
  readonly command: string;
  readonly environment: string;
  readonly files: string;
  readonly version: string;
  /** Only for naming the variables that have changed. By name: a hash that is too short to confirm a guess of a secret. */
  readonly variables: Readonly<Record<string, string>>;
}

type Part = Exclude<keyof SearchIdentity, 'variables'>;

interface SearchFile {
  readonly version: number;
  readonly identity: SearchIdentity;
  /** Of the state's JSON. */
  readonly checksum: string;
  readonly state: unknown;
}

interface FileVersion {
  readonly path: string;
  readonly size: number | undefined;
  readonly changedAtMs: number | undefined;
}

export const searchFileVersion = 1;
const shortHashLength = 2;
const changes: Readonly<Record<Part, string>> = {
  command: 'the command or the seed has changed',
  environment: 'an environment variable has changed',
  files: 'a file of the project has changed',
  version: 'Node.js or Trace Concurrency has changed',
};
/** A shell changes these between two commands. */
const shellVariables: ReadonlySet<string> = new Set(['_', 'OLDPWD', 'SHLVL']);
/** What searches save, also with `--out`. */
const resultNames = /\.(?:schedule|search)\.json$|-outcomes$|-(?:failing|passing)\.(?:ctrace|html)$/;

export function statePathOf(schedulePath: string): string {
  return `${stemOf(schedulePath)}.search.json`;
}

/** `startedAtMs`: the date at which the search has read the project. If a file is newer, no other search has this identity. O(files). */
export function identifySearch(request: CommandRequest, seed: number, startedAtMs: number): SearchIdentity {
  const { command, cwd, environment, scheduler } = request;
  const variables = Object.entries(environment).filter(([name]) => !shellVariables.has(name));
  const files = listVersions(findTop(findMapFolder(cwd) ?? cwd));
  const hasChangedSince = files.some(({ changedAtMs = 0 }) => changedAtMs > startedAtMs);
  return {
    command: hashOf([command, cwd, seed]),
    environment: hashOf(variables.sort()),
    files: hashOf([files, hasChangedSince && startedAtMs]),
    version: hashOf([scheduler, commandLine(request)[0]].map(versionOf)),
    variables: Object.fromEntries(variables.map((each) => [each[0], hashOf(each).slice(0, shortHashLength)])),
  };
}

/** @throws HostError OUTPUT_UNWRITABLE */
export function saveSearch(path: string, identity: SearchIdentity, state: unknown): void {
  const text = JSON.stringify(state);
  restoreFolderOf(path);
  const file = `{"version":${searchFileVersion},"identity":${JSON.stringify(identity)},"checksum":"${hashOf(text)}","state":${text}}\n`;
  reportAsUnwritable(path, () => writePrivateFile(path, [Buffer.from(file)]));
}

/** Returns the state that {@link saveSearch} has got. @throws HostError INPUT_MISSING */
export function readSearchState(path: string, identity: SearchIdentity): unknown {
  const refuse = (reason: string): HostError =>
    new HostError(
      'INPUT_MISSING',
      forAudience({
        terminal: `${path}: the search can't continue, because ${reason}; leave out --continue to start again`,
        editor: `${path}: the search can't continue, because ${reason}; choose Search Again`,
      }),
    );
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw refuse(`this file can't be read (${describeSystemError(error)})`);
  }
  const file = valueOrNull(() => JSON.parse(text) as Partial<SearchFile>);
  if (file?.version !== searchFileVersion || file.checksum !== hashOf(JSON.stringify(file.state ?? null)))
    throw refuse('this is not the saved state of a search of this version');
  const changed = (Object.keys(changes) as Part[]).find((part) => file.identity?.[part] !== identity[part]);
  if (changed === undefined) return file.state;
  const names = changed === 'environment' ? listChanged(file.identity?.variables ?? {}, identity.variables) : [];
  throw refuse(names.length === 0 ? changes[changed] : `${changes[changed]} (${names.join(', ')})`);
}

function listChanged(before: SearchIdentity['variables'], now: SearchIdentity['variables']): readonly string[] {
  return Object.keys({ ...before, ...now })
    .filter((name) => before[name] !== now[name])
    .sort();
}

function listVersions(folder: string): readonly FileVersion[] {
  const entries = valueOrNull(() => readdirSync(folder, { withFileTypes: true })) ?? [];
  const inputs = entries.filter(({ name }) => name !== '.git' && name !== tracesFolderName && !resultNames.test(name));
  return inputs.flatMap((entry) => (entry.isDirectory() ? listVersions(join(folder, entry.name)) : versionOf(join(folder, entry.name))));
}

function versionOf(path: string): FileVersion {
  const stats = valueOrNull(() => statSync(path));
  return { path, size: stats?.size, changedAtMs: stats?.mtimeMs };
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('base64url');
}
