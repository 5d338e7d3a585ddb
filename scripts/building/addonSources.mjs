// What every build of the native addon needs: its sources, the headers of Node.js, the options of the compiler and the name of the file.
//
// The addon uses only Node-API and libuv, so one build works with every Node version of its platform, and the headers of any version will do.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const compilerOptions = ['-O2', '-Wall', '-Wextra', '-Werror', '-fPIC', '-fvisibility=hidden'];

/**
 * The tracer loads this file from `native/`, next to the preload bundle.
 * @param {string} platform - for example `win32-x64` or `linux-x64-musl`
 */
export function addonName(platform) {
  return `mapping-${platform}.node`;
}

/** @type {(platform: string) => string[]} */
function listFiles(platform) {
  const folders = ['', platform.startsWith('win32') ? 'windows' : 'posix'].map((name) => join(root, 'src/native', name));
  return folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name))).sort();
}

/** @param {string} platform */
export function listSources(platform) {
  return listFiles(platform).filter((path) => path.endsWith('.c'));
}

/** @param {string} platform */
export function hashSources(platform) {
  const files = listFiles(platform).filter((path) => /\.[ch]$/.test(path));
  return files.reduce((hash, path) => hash.update(readFileSync(path)), createHash('sha256')).digest('hex');
}

/**
 * Looks in NODE_HEADERS, in the running Node, in the one that runs npm, and in Debian's package `libnode-dev`.
 * @returns {string[] | undefined} the options of the compiler that name the folders of node_api.h and uv.h
 */
export function findHeaders() {
  const nodes = [process.execPath, process.env.npm_node_execpath].filter(Boolean);
  const folders = [process.env.NODE_HEADERS, ...nodes.map((node) => join(dirname(node), '../include/node')), '/usr/include/node'].filter(
    (folder) => folder && existsSync(join(folder, 'node_api.h')),
  );
  const complete = folders.find((folder) => existsSync(join(folder, 'uv.h')));
  if (complete !== undefined) return ['-isystem', complete];
  // The build of conda-forge has the headers of libuv one folder higher, and only those for its own platform.
  return folders.length === 0 ? undefined : ['-isystem', folders[0], '-idirafter', dirname(folders[0])];
}
