// The command line of the extension as an archive in a project, which package managers install without a registry.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runNpm } from '../../host/nodes/runNpm.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import { foldersAbove } from '../workspacePath.ts';

const archiveFolder = 'vendor';

const managers: readonly (readonly [lockFile: string, command: readonly [string, ...string[]]])[] = [
  ['package-lock.json', ['npm', 'install', '--save-dev', '--no-audit', '--no-fund']],
  ['pnpm-lock.yaml', ['pnpm', 'add', '--save-dev']],
  ['yarn.lock', ['yarn', 'add', '--dev']],
  ['bun.lock', ['bun', 'add', '--dev']],
  ['bun.lockb', ['bun', 'add', '--dev']],
];

/** The nearest folder with a package.json, from `start` up to `root`; else `root`. */
export function findPackageFolder(start: string, root: string): string {
  return [start, ...foldersAbove(start)].find((folder) => folder.startsWith(root) && existsSync(join(folder, 'package.json'))) ?? root;
}

/**
 * Writes the archive into `project`, and a package.json if it has none, because npm would otherwise change a folder above it.
 * @returns the path of the archive, relative to the project
 * @throws Error with the reason
 */
export async function packCommandLine(extension: string, project: string, signal: AbortSignal): Promise<string> {
  const manifest = JSON.parse(readFileSync(join(extension, 'package.json'), 'utf8')) as Readonly<Record<string, unknown>>;
  const { name, version, description, license, type, bin, exports } = manifest;
  const draft = makeTemporaryFolder(tmpdir());
  try {
    cpSync(join(extension, 'dist'), join(draft, 'dist'), { recursive: true });
    writeFileSync(join(draft, 'package.json'), JSON.stringify({ name, version, description, license, type, bin, exports }, null, 2));
    const failure = await runNpm(['pack'], { cwd: draft, environment: process.env, signal });
    if (failure !== null) throw new Error(failure);
    const archive = `${name}-${version}.tgz`;
    cpSync(join(draft, archive), join(project, archiveFolder, archive));
    if (!existsSync(join(project, 'package.json'))) writeFileSync(join(project, 'package.json'), '{\n  "private": true\n}\n');
    return `${archiveFolder}/${archive}`;
  } finally {
    removeOwn(draft);
  }
}

/** The command that adds the archive to the dev dependencies, for the package manager of the nearest lock file. */
export function findAddCommand(project: string, archive: string): readonly [string, ...string[]] {
  const folders = [project, ...foldersAbove(project)];
  const [found = managers[0]!] = folders.flatMap((folder) => managers.filter(([file]) => existsSync(join(folder, file))));
  return [...found[1], `trace-concurrency@file:${archive}`];
}
