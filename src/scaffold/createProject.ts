// Creates a project from a template: completely or not at all, and without overwriting anything.

import { mkdtempSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { describeSystemError, HostError } from '../host/errors.ts';
import { createFolders } from '../host/files/createFolders.ts';
import type { Template } from './catalog.ts';

/** Longest path that every Windows program can open. */
const maxWindowsPath = 259;

/**
 * Creates `folder`, which must not exist or be empty. `name` becomes the package name.
 * @returns the absolute path of the folder
 * @throws HostError OUTPUT_UNWRITABLE; nothing is left behind
 */
export function createProject(template: Template, folder: string, name: string): string {
  const target = resolve(folder);
  checkTarget(target, template);
  const parent = dirname(target);
  let draft: string | undefined;
  try {
    createFolders(parent);
    draft = mkdtempSync(join(parent, `.${basename(target)}-`));
    writeFiles(template, draft, name);
    removeEmptyFolder(target);
    renameSync(draft, target);
    return target;
  } catch (error) {
    if (draft !== undefined) rmSync(draft, { recursive: true, force: true });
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

/** `rename` replaces an empty folder on POSIX systems, but not on Windows. */
function removeEmptyFolder(folder: string): void {
  try {
    rmdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

function writeFiles(template: Template, draft: string, name: string): void {
  for (const { path, content, binary } of template.files) {
    const file = join(draft, path);
    if (relative(draft, file).split(sep)[0] === '..') throw new HostError('OUTPUT_UNWRITABLE', `${path}: expected a path in the project`);
    createFolders(dirname(file));
    writeFileSync(file, binary ? Buffer.from(content, 'base64') : path.startsWith('package') ? rename(content, path, name) : content);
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
