// Builds the native addon for this machine into build/native. Without a C compiler, the tracer uses buffered recording only.

import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crossBuild, findZig, releasePlatforms } from '../releasing/crossBuild.mjs';
import { addonName, compilerOptions, findHeaders, hashSources, listSources } from './addonSources.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = join(root, 'build/native');
const isMusl = process.platform === 'linux' && process.report.getReport().header.glibcVersionRuntime === undefined;
const platform = `${process.platform}-${process.arch}${isMusl ? '-musl' : ''}`;

function findCompiler() {
  const configured = process.env.CC;
  return [...(configured ? [configured] : []), 'cc', 'gcc', 'clang'].find((compiler) => spawnSync(compiler, ['--version']).status === 0);
}

/** Returns undefined, or why it has failed. */
function compileWithCc(file) {
  const compiler = findCompiler();
  if (compiler === undefined) return 'no C compiler was found';
  const shared = process.platform === 'darwin' ? ['-bundle', '-undefined', 'dynamic_lookup'] : ['-shared', '-s'];
  const options = [...compilerOptions, ...shared, ...findHeaders()];
  const part = `${file}.${process.pid}.part`;
  const { status, stderr } = spawnSync(compiler, [...options, ...listSources(platform), '-o', part], { encoding: 'utf8' });
  if (status !== 0) return firstError(stderr) ?? `${compiler} failed`;
  renameSync(part, file);
  return undefined;
}

/** Returns undefined, or why it has failed. */
function compileWithZig() {
  if (findZig() === undefined) return 'on Windows it is built with zig, which was not found';
  try {
    crossBuild(platform, folder);
    return undefined;
  } catch (error) {
    return firstError(error.message) ?? 'zig failed';
  }
}

function firstError(output) {
  return output.split('\n').find((line) => line.includes('error'));
}

/** Returns `{ file }`, the path of the addon, or `{ reason }` if it can't be built here. Does nothing if the source is unchanged. */
function buildNative() {
  if (!releasePlatforms.includes(`${process.platform}-${process.arch}`)) return { reason: `${platform} is not supported` };
  const file = join(folder, addonName(platform));
  const stamp = `${file}.sha256`;
  const hash = hashSources(platform);
  if (existsSync(file) && existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return { file };
  if (findHeaders() === undefined) return { reason: 'node_api.h, a header of Node.js, was not found' };
  mkdirSync(folder, { recursive: true });
  const reason = process.platform === 'win32' ? compileWithZig() : compileWithCc(file);
  if (reason !== undefined) return { reason };
  writeFileSync(stamp, hash);
  return { file };
}

/** Builds the addon and copies it to dist/native. If that is not possible, prints why. */
export function installNative() {
  const { file, reason } = buildNative();
  if (reason !== undefined) {
    console.error(`Built without the native addon: ${reason}. If a program is killed, up to 64 KiB of its last records are lost.`);
    return;
  }
  mkdirSync(join(root, 'dist/native'), { recursive: true });
  copyFileSync(file, join(root, 'dist/native', addonName(platform)));
}
