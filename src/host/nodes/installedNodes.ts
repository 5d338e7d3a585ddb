// Finds a supported Node.js on this machine: in the project, on the PATH, in the folders of version managers, or among the downloads.

import { readdirSync, statSync } from 'node:fs';

import { dirname, join } from 'node:path';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { findOnPath, isExecutable, nodeFileName } from '../system/commands.ts';
import { installFolders, versionFolders } from '../system/nodeFolders.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { downloadsName } from './downloadNode.ts';
import { askNodeVersion, canBeTraced, type NodeInUse } from './nodeVersion.ts';
import { readWantedVersion } from './wantedVersion.ts';

/** A Node.js in a folder that is named after its version. */
interface ManagedNode {
  readonly path: string;
  readonly version: string;
}

/** Returns null if there is none. @param project - the folder in which the search starts; null to run nothing from a project */
export function findInstalledNode(project: string | null, environment: NodeJS.ProcessEnv): Promise<NodeInUse | null> {
  return findSupported(listNodes(project, environment));
}

/** The installed Node.js of the version that the project names, such as in its `.nvmrc`. Null if there is none, or it is not supported. */
export function findWantedNode(project: string, environment: NodeJS.ProcessEnv): Promise<NodeInUse | null> {
  return findSupported(listWanted(projectFolders(project), listVersions(versionFolders(environment))).filter(isExecutable));
}

async function findSupported(paths: readonly string[]): Promise<NodeInUse | null> {
  for (const path of paths) {
    const version = await askNodeVersion(path);
    if (version !== null && canBeTraced(version)) return { path, version };
  }
  return null;
}

/** The executables that may be supported, the preferred one first. Starts none of them. */
export function listNodes(project: string | null, environment: NodeJS.ProcessEnv): readonly string[] {
  const folders = project === null ? [] : projectFolders(project);
  const managed = listVersions(versionFolders(environment));
  const cache = openCacheFolder(environment);
  const paths = [
    ...folders.flatMap((folder) => ['node/bin', '.bin'].map((bin) => join(folder, 'node_modules', bin, nodeFileName))),
    ...listWanted(folders, managed),
    ...findOnPath(nodeFileName, environment),
    ...managed.map(({ path }) => path),
    ...installFolders(environment).map((folder) => join(folder, nodeFileName)),
    ...listVersions(cache === null ? [] : [join(cache, downloadsName)]).map(({ path }) => path),
  ];
  return [...new Set(paths)].filter(isExecutable);
}

function listWanted(folders: readonly string[], managed: readonly ManagedNode[]): readonly string[] {
  const wanted = folders.flatMap((folder) => readWantedVersion(folder) ?? [])[0];
  return managed.filter(({ version }) => `${version}.`.startsWith(`${wanted}.`)).map(({ path }) => path);
}

function projectFolders(project: string): readonly string[] {
  return withParents(project).filter(isProtected);
}

function withParents(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))];
}

/** Any user could put a `node_modules` into a shared folder such as `/tmp`, which has the sticky bit. */
function isProtected(folder: string): boolean {
  return valueOrNull(() => statSync(folder).mode & 0o1002) !== 0o1002;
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
