// Builds the native addon for any platform of the release with zig, which brings the C libraries of all of them.

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addonName, compilerOptions, findHeaders, listSources } from '../building/addonSources.mjs';

/** The functions of Node.js are found when the addon is loaded. */
const forMacos = ['-undefined', 'dynamic_lookup'];

/**
 * Options of `zig cc`. glibc 2.17 and macOS 11 are at least as old as what Node.js 22 requires.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const targets = {
  'win32-x64': ['-target', 'x86_64-windows-gnu'],
  'darwin-arm64': ['-target', 'aarch64-macos.11.0', ...forMacos],
  'darwin-x64': ['-target', 'x86_64-macos.11.0', ...forMacos],
  'linux-x64': ['-target', 'x86_64-linux-gnu.2.17'],
  'linux-arm64': ['-target', 'aarch64-linux-gnu.2.17'],
  'linux-x64-musl': ['-target', 'x86_64-linux-musl'],
};

export const releasePlatforms = Object.keys(targets);

/** @returns {string | undefined} the command in the variable ZIG or on the PATH, if it starts */
export function findZig() {
  const zig = process.env.ZIG || 'zig';
  return spawnSync(zig, ['version']).status === 0 ? zig : undefined;
}

/** @returns {string} the command */
export function requireZig() {
  const zig = findZig();
  if (zig !== undefined) return zig;
  const problem = process.env.ZIG ? `ZIG is ${process.env.ZIG}, which can't be started` : 'it is not on the PATH';
  throw new Error(
    `Building the addon for other platforms needs zig, but ${problem}. Install zig 0.15 from ziglang.org or conda-forge, and put it on the PATH or its path into the variable ZIG.`,
  );
}

/**
 * The first build for a platform takes up to several minutes, because zig compiles its C library.
 * @param {string} platform - one of {@link releasePlatforms}
 * @param {string} outFolder - created if it is missing
 * @returns {string} the path of the addon in that folder
 * @throws {Error} if zig or the headers of Node.js are missing, or the compiler fails
 */
export function crossBuild(platform, outFolder) {
  if (!releasePlatforms.includes(platform)) throw new Error(`Unknown platform ${platform}: expected ${releasePlatforms.join(', ')}.`);
  const zig = requireZig();
  const headers = findHeaders();
  if (headers === undefined) throw new Error('node_api.h, a header of Node.js, was not found. Set NODE_HEADERS to its folder.');
  // The linker writes further files next to the addon.
  const scratch = mkdtempSync(join(tmpdir(), 'trace-concurrency-addon-'));
  try {
    const name = addonName(platform);
    const options = [...targets[platform], ...compilerOptions, '-shared', '-s', ...headers];
    const { status, stderr } = spawnSync(zig, ['cc', ...options, ...listSources(platform), '-o', name], { cwd: scratch, encoding: 'utf8' });
    if (status !== 0) throw new Error(`The addon for ${platform} could not be built:\n${stderr}`);
    mkdirSync(outFolder, { recursive: true });
    copyFileSync(join(scratch, name), join(outFolder, name));
    return join(outFolder, name);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
