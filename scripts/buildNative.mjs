// Builds the native addon for mapped recording into build/native. Without a C compiler, the tracer uses buffered recording only.
//
// The addon links only to Node-API and libuv, so one build works with every Node version of its platform, and the headers of any version will do.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const platform = `${process.platform}-${process.arch}`;
const sources = ['mapping.c', 'stacks.c', 'turns.c', 'watchdog.c'].map((name) => join(root, 'src/native', name));
const header = join(root, 'src/native/addon.h');
const folder = join(root, 'build/native');

/** File name of the addon for this platform. The tracer loads it from `native/`, next to the preload bundle. */
const addonName = `mapping-${platform}.node`;

/** Folders that may contain node_api.h: of the running Node, of the npm package `node`, and of Debian's package `libnode-dev`. */
const headerFolders = [
  join(dirname(process.execPath), '../include/node'),
  join(root, `node_modules/node/node_modules/node-${platform}/include/node`),
  join(root, `node_modules/node-${platform}/include/node`),
  '/usr/include/node',
];

function findCompiler() {
  const configured = process.env.CC;
  return [...(configured ? [configured] : []), 'cc', 'gcc', 'clang'].find((compiler) => spawnSync(compiler, ['--version']).status === 0);
}

/** Returns undefined, or the first error of the compiler. */
function compile(compiler, headers, file) {
  const shared = process.platform === 'darwin' ? ['-bundle', '-undefined', 'dynamic_lookup'] : ['-shared', '-s'];
  const options = ['-O2', '-Wall', '-Wextra', '-Werror', '-fPIC', '-fvisibility=hidden', ...shared, `-I${headers}`];
  const part = `${file}.${process.pid}.part`;
  const { status, stderr } = spawnSync(compiler, [...options, ...sources, '-o', part], { encoding: 'utf8' });
  if (status !== 0) return stderr.split('\n').find((line) => line.includes('error')) ?? `${compiler} failed`;
  renameSync(part, file);
  return undefined;
}

/** Returns `{ file }`, the path of the addon, or `{ reason }` if it can't be built here. Does nothing if the source is unchanged. */
function buildNative() {
  if (!['linux', 'darwin'].includes(process.platform)) return { reason: `${process.platform} is not supported` };
  if (!['x64', 'arm64'].includes(process.arch)) return { reason: `${process.arch} is not supported` };
  const file = join(folder, addonName);
  const stamp = `${file}.sha256`;
  const hash = createHash('sha256')
    .update(Buffer.concat([header, ...sources].map((path) => readFileSync(path))))
    .digest('hex');
  if (existsSync(file) && existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return { file };
  const headers = headerFolders.find((candidate) => existsSync(join(candidate, 'node_api.h')));
  if (headers === undefined) return { reason: 'node_api.h, a header of Node.js, was not found' };
  const compiler = findCompiler();
  if (compiler === undefined) return { reason: 'no C compiler was found' };
  mkdirSync(folder, { recursive: true });
  const reason = compile(compiler, headers, file);
  if (reason !== undefined) return { reason };
  writeFileSync(stamp, hash);
  return { file };
}

/** Builds the addon and copies it to dist/native. If that is not possible, prints why. Returns whether dist/native contains the addon. */
export function installNative() {
  const { file, reason } = buildNative();
  if (reason !== undefined) {
    console.error(`Built without the native addon: ${reason}. If a program is killed, up to 64 KiB of its last records are lost.`);
    return false;
  }
  mkdirSync(join(root, 'dist/native'), { recursive: true });
  copyFileSync(file, join(root, 'dist/native', addonName));
  return true;
}
