// Makes a chosen Node.js the `node` of one command, through the PATH of that command.

import { realpathSync, symlinkSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { HostError } from '../errors.ts';
import { openCacheFolder, openPrivateFolder } from '../files/cacheFolder.ts';
import { findOnPath, nodeFileName } from '../system/commands.ts';
import { withFolderOnPath } from '../system/environment.ts';
import { valueOrNull } from '../valueOrNull.ts';

const maxNameLength = 120;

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
  return withFolderOnPath(dirname(named), environment);
}

/**
 * Returns a link to this Node.js that is alone in its folder, so that the folder changes no other command when it is first on the PATH.
 * Null if there is no cache folder, or links are not allowed.
 */
function linkNode(file: string, environment: NodeJS.ProcessEnv): string | null {
  const cache = openCacheFolder(environment);
  const name = file.replace(/[^\w.]+/g, '_').slice(-maxNameLength);
  const folder = cache === null ? null : openPrivateFolder(join(cache, 'links', name));
  if (folder === null) return null;
  const link = join(folder, nodeFileName);
  // It fails if the link exists.
  valueOrNull(() => symlinkSync(file, link));
  return valueOrNull(() => (realpathSync(link) === realpathSync(file) ? link : null));
}
