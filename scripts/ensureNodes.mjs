// Finds the other Node versions that the tests run programs on. Installs them into tools/nodes if they are missing.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { installLocked } from './installLocked.mjs';

const folder = resolve(import.meta.dirname, '../tools/nodes');
const majors = [22, 26];

function pathOf(major) {
  const configured = process.env[`NODE_${major}`];
  if (configured !== undefined && configured !== '') return configured;
  return join(
    folder,
    'node_modules',
    `node${major}-${process.platform}-${process.arch}`,
    'bin',
    process.platform === 'win32' ? 'node.exe' : 'node',
  );
}

function checkMajor(major) {
  const found = execFileSync(pathOf(major), ['--version'], { encoding: 'utf8' }).trim();
  if (!found.startsWith(`v${major}.`))
    throw new Error(`NODE_${major} must be the path of a Node ${major}, but ${pathOf(major)} is ${found}.`);
}

/**
 * Returns the paths of the executables by major version.
 * Throws an Error with instructions if a version can't be installed.
 */
export function ensureNodes() {
  if (majors.some((major) => !existsSync(pathOf(major)))) installLocked(folder);
  const missing = majors.filter((major) => !existsSync(pathOf(major)));
  if (missing.length > 0) {
    throw new Error(
      `The tests need Node ${missing.join(' and ')}, which can't be installed for ${process.platform} ${process.arch}. Set ${missing.map((major) => `NODE_${major}`).join(' and ')} to their paths.`,
    );
  }
  for (const major of majors) checkMajor(major);
  return Object.fromEntries(majors.map((major) => [major, pathOf(major)]));
}
