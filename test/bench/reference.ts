// The build that a benchmark runs in the same rounds, because neither times nor ratios carry from one day to another.
//
// BENCH_BASE names a commit, or the folder of a built checkout.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

const { findHeaders } = (await import(new URL('../../scripts/building/addonSources.mjs', import.meta.url).href)) as {
  findHeaders(): readonly string[] | undefined;
};

export const root: string = join(import.meta.dirname, '../..');
export const referenceName: string = process.env.BENCH_BASE ?? '98e7869a';

/** The folder of the checkout. A commit is built once, in build/reference. */
export function referenceBuild(name: string = referenceName): string {
  const folder = existsSync(join(name, 'dist')) ? resolve(name) : buildCommit(name);
  // Old commits build without the addon in silence, and then cost something else.
  if (existsSync(join(folder, 'dist/native')) !== existsSync(join(root, 'dist/native')))
    throw new Error(`Only one of ${folder} and this checkout has the native addon.`);
  return folder;
}

function buildCommit(name: string): string {
  const git = (...args: readonly string[]): Buffer => execFileSync('git', args, { cwd: root, maxBuffer: 1 << 30 });
  const commit = String(git('rev-parse', '--verify', `${name}^{commit}`)).trim();
  const folder = join(root, 'build/reference', commit);
  if (existsSync(folder)) return folder;
  const part = `${folder}.part`;
  rmSync(part, { recursive: true, force: true });
  mkdirSync(part, { recursive: true });
  execFileSync('tar', ['-x', '-C', part], { input: git('archive', commit) });
  const options = { cwd: part, stdio: ['ignore', 'ignore', 'inherit'] as ['ignore', 'ignore', 'inherit'] };
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], options);
  // Old commits don't find the headers of libuv in the Node.js of conda-forge.
  const headers = (findHeaders() ?? []).filter((option) => !option.startsWith('-')).join(delimiter);
  execFileSync(process.execPath, ['scripts/build.mjs'], { ...options, env: { ...process.env, NODE_22: process.execPath, CPATH: headers } });
  renameSync(part, folder);
  return folder;
}
