// A copy of this checkout on the drive of Wine, with the packages for Windows.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNpm } from '../../../scripts/installing/npmEnvironment.mjs';
import { drive, runOnWindows } from './wine.ts';

/** With a space and a letter outside of ASCII, as the folders of many users have. */
export const checkout: string = join(drive, 'José Silva', 'checkout');

const packageFolders = [
  '.',
  'test/packages/nodes/22',
  'test/packages/nodes/26',
  'test/packages/loaders',
  'test/packages/libraries',
  'test/packages/runners/current',
];

/** Wine can't reach the registry, so Linux installs the packages, and Windows then writes the batch files of their commands. */
export async function installForWindows(folder: string): Promise<void> {
  const hasLock = existsSync(join(folder, 'package-lock.json'));
  const lock = readFileSync(join(folder, hasLock ? 'package-lock.json' : 'package.json'), 'utf8');
  const stamp = join(folder, 'node_modules/.installed');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === lock) return;
  runNpm([hasLock ? 'ci' : 'install', '--os=win32', '--cpu=x64', '--ignore-scripts', '--no-bin-links'], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const { code, output } = await runOnWindows(folder, ['cmd', '/c', 'npm', 'rebuild', '--ignore-scripts']).ended;
  if (code !== 0) throw new Error(output);
  writeFileSync(stamp, lock);
}

export async function updateCheckout(): Promise<void> {
  // The installed packages stay.
  const outdated = globSync(['{src,scripts,webview,docs}', 'test/*'], { cwd: checkout, exclude: ['test/packages'] });
  for (const name of outdated) rmSync(join(checkout, name), { recursive: true, force: true });
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8' }).split('\0');
  for (const file of files) if (existsSync(file)) cpSync(file, join(checkout, file), { dereference: true });
  for (const folder of packageFolders) await installForWindows(join(checkout, folder));
}
