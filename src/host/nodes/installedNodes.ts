// Finds a supported Node.js on this machine: in the project, on the PATH, in the folders of version managers, or among the downloads.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { downloadsName } from './downloadNode.ts';
import { findOnPath, isExecutable, nodeFileName } from './nodeOnPath.ts';
import { askNodeVersion, canBeTraced, type NodeInUse } from './nodeVersion.ts';

/** A Node.js in a folder that is named after its version. */
interface ManagedNode {
  readonly path: string;
  readonly version: string;
}

/** The files in which a project names its version of Node.js. */
const versionFiles: Readonly<Record<string, RegExp>> = {
  '.nvmrc': /^v?([\d.]+)\s*$/m,
  '.node-version': /^v?([\d.]+)\s*$/m,
  '.tool-versions': /^node(?:js)?\s+([\d.]+)/m,
};

/** Returns null if there is none. @param project - the folder in which the search starts; null to run nothing from a project */
export async function findInstalledNode(project: string | null, environment: NodeJS.ProcessEnv): Promise<NodeInUse | null> {
  for (const path of listNodes(project, environment)) {
    const version = await askNodeVersion(path);
    if (version !== null && canBeTraced(version)) return { path, version };
  }
  return null;
}

/** The executables that may be supported, the preferred one first. Starts none of them. */
export function listNodes(project: string | null, environment: NodeJS.ProcessEnv): readonly string[] {
  const folders = project === null ? [] : withParents(project).filter(isProtected);
  const managed = listVersions(versionFolders(environment));
  const wanted = folders.flatMap(readWantedVersion)[0];
  const cache = openCacheFolder(environment);
  const paths = [
    ...folders.flatMap((folder) => ['node/bin', '.bin'].map((bin) => join(folder, 'node_modules', bin, nodeFileName))),
    ...managed.filter(({ version }) => `${version}.`.startsWith(`${wanted}.`)).map(({ path }) => path),
    ...findOnPath('node', environment),
    ...[...managed, ...listVersions(cache === null ? [] : [join(cache, downloadsName)])].map(({ path }) => path),
  ];
  return [...new Set(paths)].filter(isExecutable);
}

function withParents(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))];
}

/** Any user could put a `node_modules` into a shared folder such as `/tmp`, which has the sticky bit. */
function isProtected(folder: string): boolean {
  return valueOrNull(() => statSync(folder).mode & 0o1002) !== 0o1002;
}

function readWantedVersion(folder: string): readonly string[] {
  return Object.entries(versionFiles).flatMap(
    ([name, pattern]) => valueOrNull(() => pattern.exec(readFileSync(join(folder, name), 'utf8'))?.[1]) ?? [],
  );
}

/** The folders in which nvm, fnm, Volta, asdf and mise keep one subfolder for each version, on all platforms. */
function versionFolders(environment: NodeJS.ProcessEnv): readonly string[] {
  const { NVM_DIR, NVM_HOME, FNM_DIR, VOLTA_HOME, ASDF_DATA_DIR, MISE_DATA_DIR, XDG_CONFIG_HOME, APPDATA, LOCALAPPDATA } = environment;
  const home = environment.HOME || valueOrNull(homedir);
  const below = (root: string | null | undefined, path: string): string | undefined => (root ? join(root, path) : undefined);
  const data = environment.XDG_DATA_HOME || below(home, '.local/share');
  const fnm = [below(data, 'fnm'), below(home, '.fnm'), below(home, 'Library/Application Support/fnm'), below(APPDATA, 'fnm')];
  return [
    ...[NVM_DIR, below(home, '.nvm'), below(XDG_CONFIG_HOME, 'nvm')].map((root) => below(root, 'versions/node')),
    NVM_HOME,
    ...[FNM_DIR, ...fnm].map((root) => below(root, 'node-versions')),
    ...[VOLTA_HOME, below(home, '.volta'), below(LOCALAPPDATA, 'Volta')].map((root) => below(root, 'tools/image/node')),
    ...[ASDF_DATA_DIR, below(home, '.asdf')].map((root) => below(root, 'installs/nodejs')),
    ...[MISE_DATA_DIR, below(data, 'mise')].map((root) => below(root, 'installs/node')),
  ].filter((folder): folder is string => folder !== undefined && isAbsolute(folder));
}

/** The supported versions in these folders, the newest first, each with all paths at which its executable may be. */
function listVersions(folders: readonly string[]): readonly ManagedNode[] {
  const found = folders.flatMap((folder) =>
    (valueOrNull(() => readdirSync(folder)) ?? []).flatMap((name) => {
      const version = /^v?(\d+\.\d+\.\d+)/.exec(name)?.[1];
      if (version === undefined || !canBeTraced(version)) return [];
      return ['bin', 'installation/bin', 'installation', ''].map((bin) => ({ version, path: join(folder, name, bin, nodeFileName) }));
    }),
  );
  return found.sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
}
