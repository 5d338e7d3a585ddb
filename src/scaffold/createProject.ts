// Creates a project from a template: without overwriting anything. After an error, it removes what it has created.

import { closeSync, existsSync, openSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { describeSystemError, HostError } from '../host/errors.ts';
import { createFolders } from '../host/files/createFolders.ts';
import { claimUnused, removeOwnEmptyFolder, removeOwnFile } from '../ownFiles/ownFiles.ts';
import type { Template } from './catalog.ts';

/** Longest path that every Windows program can open. */
const maxWindowsPath = 259;

/** Each function removes a file or folder that was created. */
type Undo = (() => void)[];

/**
 * Creates `folder`, which must not exist or be empty. `name` becomes the package name.
 * @returns the absolute path of the folder
 * @throws HostError OUTPUT_UNWRITABLE; nothing is left behind
 */
export function createProject(template: Template, folder: string, name: string): string {
  const target = resolve(folder);
  checkTarget(target, template);
  // The files are written in place: Windows can't replace a current folder, or rename one in which a virus scanner is reading.
  const undo: Undo = [];
  try {
    createFolder(target, undo);
    for (const file of template.files) writeFile(target, file, name, undo);
    return target;
  } catch (error) {
    removeCreated(undo);
    if (error instanceof HostError) throw error;
    throw new HostError('OUTPUT_UNWRITABLE', `${target}: cannot be created: ${describeSystemError(error)}`, { cause: error });
  }
}

function checkTarget(target: string, template: Template): void {
  const entries = listFolder(target);
  if (entries.length > 0) {
    throw new HostError('OUTPUT_UNWRITABLE', `${target}: expected a new or empty folder, found ${entries.slice(0, 3).join(', ')}`);
  }
  const longest = Math.max(...template.files.map(({ path }) => join(target, path).length));
  if (process.platform === 'win32' && longest > maxWindowsPath) {
    throw new HostError('OUTPUT_UNWRITABLE', `${target}: expected a shorter path; its files would exceed ${maxWindowsPath} characters`);
  }
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw new HostError('OUTPUT_UNWRITABLE', `${folder}: expected a folder: ${describeSystemError(error)}`, { cause: error });
  }
}

function createFolder(folder: string, undo: Undo): void {
  if (!existsSync(folder) && dirname(folder) !== folder) createFolder(dirname(folder), undo);
  if (!existsSync(folder)) claimUnused(folder);
  if (createFolders(folder)) undo.push(() => removeOwnEmptyFolder(folder));
}

function writeFile(target: string, { path, content, binary }: Template['files'][number], name: string, undo: Undo): void {
  const file = join(target, path);
  if (relative(target, file).split(sep)[0] === '..') throw new HostError('OUTPUT_UNWRITABLE', `${path}: expected a path in the project`);
  createFolder(dirname(file), undo);
  claimUnused(file);
  const descriptor = openSync(file, 'wx');
  undo.push(() => removeOwnFile(file));
  try {
    writeFileSync(descriptor, binary ? Buffer.from(content, 'base64') : rename(content, path, name));
  } finally {
    closeSync(descriptor);
  }
}

function removeCreated(undo: Undo): void {
  for (const remove of undo.reverse()) {
    try {
      remove();
    } catch {
      // Another program uses it, or has put something into it. The first error is the one to report.
    }
  }
}

/** Sets the name in `package.json` and `package-lock.json`. */
function rename(content: string, path: string, name: string): string {
  if (path !== 'package.json' && path !== 'package-lock.json') return content;
  const manifest = JSON.parse(content) as { name: string; packages?: Record<string, { name?: string }> };
  manifest.name = name;
  if (manifest.packages?.[''] !== undefined) manifest.packages[''].name = name;
  return `${JSON.stringify(manifest, null, 2)}\n`;
}
