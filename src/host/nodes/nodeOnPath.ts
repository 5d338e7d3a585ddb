// Makes a chosen Node.js the `node` of one command, through the PATH of that command.

import { accessSync, constants, realpathSync, statSync, symlinkSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { HostError } from '../errors.ts';
import { openCacheFolder, openPrivateFolder } from '../files/cacheFolder.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** The file that the command `node` starts. */
export const nodeFileName: string = process.platform === 'win32' ? 'node.exe' : 'node';

const maxNameLength = 120;

/** All executables with this file name on the PATH, in its order. Relative entries, such as the current folder, are skipped. */
export function findOnPath(name: string, environment: NodeJS.ProcessEnv): readonly string[] {
  const file = process.platform === 'win32' && !/\.exe$/i.test(name) ? `${name}.exe` : name;
  const folders = (environment.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, file)).filter(isExecutable);
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * Returns an environment in which the command `node` starts this Node.js.
 * @param node - an absolute path, or a name on the PATH
 * @throws HostError NODE_NOT_USABLE if the file has another name and can't be linked
 */
export function withNodeOnPath(node: string, environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (node === 'node' || node === nodeFileName) return environment;
  const file = isAbsolute(node) ? node : (findOnPath(node, environment)[0] ?? resolve(node));
  const named = basename(file) === nodeFileName ? file : (linkNode(file, environment) ?? realpathSync(file));
  if (basename(named) !== nodeFileName)
    throw new HostError('NODE_NOT_USABLE', `${node} can't be put on the PATH: expected a file named ${nodeFileName}`);
  return { ...environment, PATH: [dirname(named), environment.PATH].filter(Boolean).join(delimiter) };
}

/**
 * Returns a link to this Node.js that is alone in its folder, so that the folder changes no other command when it is first on the PATH.
 * Null if there is no cache folder, or links are not allowed.
 */
export function linkNode(file: string, environment: NodeJS.ProcessEnv): string | null {
  const cache = openCacheFolder(environment);
  const name = file.replace(/[^\w.]+/g, '_').slice(-maxNameLength);
  const folder = cache === null ? null : openPrivateFolder(join(cache, 'links', name));
  if (folder === null) return null;
  const link = join(folder, nodeFileName);
  // It fails if the link exists.
  valueOrNull(() => symlinkSync(file, link));
  return valueOrNull(() => (realpathSync(link) === realpathSync(file) ? link : null));
}
