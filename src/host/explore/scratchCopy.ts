// A copy of the project for one run at a time, so that runs neither disturb each other nor change the user's files.

import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  type Stats,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { createFolders } from '../files/createFolders.ts';
import { linkEntry } from '../system/fileEntries.ts';
import { findMapFolder, mapFileNames, packageFolderNames, relocatePackages } from './plugAndPlay.ts';

/** A run must not commit to the user's repository. */
const omitted: ReadonlySet<string> = new Set(['.git', tracesFolderName]);
/** What the temporary folder keeps between runs. */
const caches = /^(jest|node-compile-cache|tsx-)/;
const limits = { files: 20_000, bytes: 1e9 };

export class ScratchCopy {
  /** The copy of the current folder. */
  readonly root: string;
  /** The folder that is copied, and its copy. With Yarn's Plug'n'Play, it has all workspaces, because a link would lead out of its map. */
  readonly source: string;
  readonly target: string;
  /** For the temporary files of the run. */
  readonly temporary: string;
  readonly #parent: string;
  /** The state of each copied file, to see whether a run has changed it. */
  readonly #copied = new Map<string, string>();
  readonly #workspaces = new Map<string, boolean>();
  #total = { files: 0, bytes: 0 };

  /**
   * @param folder - an empty folder
   * @throws HostError COPY_UNUSABLE
   */
  constructor(cwd: string, folder: string) {
    const source = findMapFolder(cwd) ?? cwd;
    this.source = source;
    this.temporary = join(folder, 'tmp');
    // The project may use files and packages of the folders above it, so their other entries are linked.
    const top = findTop(source);
    this.target = join(folder, 'copy', basename(top), relative(top, source));
    this.root = join(this.target, relative(source, cwd));
    createFolders(this.target);
    this.#parent = realpathSync(dirname(this.target));
    for (let [from, to] = [source, this.target]; from !== top; [from, to] = [dirname(from), dirname(to)]) {
      const others = readdirSync(dirname(from)).filter((name) => name !== basename(from) && !omitted.has(name));
      try {
        for (const name of others) linkEntry(join(dirname(from), name), join(dirname(to), name));
      } catch (error) {
        throw this.#failure(error);
      }
    }
  }

  /** Undoes what the last run has changed. @throws HostError COPY_UNUSABLE */
  reset(): void {
    try {
      if (realpathSync(dirname(this.target)) !== this.#parent)
        throw new Error(
          'the program replaced the temporary folder of the search with a symbolic link. Change it so that it leaves the parent of its working directory alone',
        );
      makeFolder(this.temporary);
      for (const name of readdirSync(this.temporary)) if (!caches.test(name)) removeOwn(join(this.temporary, name));
      this.#total = { files: 0, bytes: 0 };
      this.#copyFolder(this.source, this.target);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  /** Removes what {@link reset} keeps. A program could have written it itself. */
  removeCaches(): void {
    for (const name of readdirSync(this.temporary)) removeOwn(join(this.temporary, name));
  }

  #failure(cause: unknown): HostError {
    const problem = `${this.source} can't be copied: ${describeSystemError(cause)}`;
    return new HostError('COPY_UNUSABLE', problem, { cause });
  }

  /** Packages are large and rarely written, so they are only linked. */
  #copyFolder(source: string, target: string, hasPackages = false): void {
    makeFolder(target);
    const names = new Set(readdirSync(source).filter((name) => !omitted.has(name)));
    for (const name of readdirSync(target)) if (!names.has(name)) removeOwn(join(target, name));
    for (const name of names) {
      const [from, to] = [join(source, name), join(target, name)];
      const stats = lstatSync(from, { throwIfNoEntry: false });
      // The copy is inside the project if that is the temporary folder.
      if (stats === undefined || from === dirname(dirname(this.temporary))) continue;
      const isPackages = hasPackages || name === 'node_modules' || (basename(source) === '.yarn' && packageFolderNames.includes(name));
      const isCopied = stats.isDirectory() && (!isPackages || ((!hasPackages || name.startsWith('@')) && this.#hasWorkspaces(from)));
      if (isCopied) this.#copyFolder(from, to, isPackages);
      else this.#copyEntry(from, to, stats);
    }
  }

  /** Whether this folder of packages has links to the project's own code. They must lead to its copy. */
  #hasWorkspaces(folder: string): boolean {
    const known = this.#workspaces.get(folder);
    if (known !== undefined) return known;
    const found = readdirSync(folder, { withFileTypes: true }).some((entry) => {
      const path = join(folder, entry.name);
      return entry.isSymbolicLink()
        ? this.#findCopyOfTarget(path) !== null
        : entry.name.startsWith('@') && entry.isDirectory() && this.#hasWorkspaces(path);
    });
    this.#workspaces.set(folder, found);
    return found;
  }

  /** Null unless the link leads to something that is copied. */
  #findCopyOfTarget(link: string): string | null {
    const inProject = relative(this.source, resolve(dirname(link), readlinkSync(link)));
    const parts = inProject.split(sep);
    return isAbsolute(inProject) || parts[0] === '..' || parts.includes('node_modules') ? null : join(this.target, inProject);
  }

  #copyEntry(from: string, to: string, stats: Stats): void {
    this.#total.bytes += stats.size;
    if (++this.#total.files > limits.files || this.#total.bytes > limits.bytes) throw new Error('it has more than 20,000 files or 1 GB');
    if (this.#copied.get(to) === stateOf(to)) return;
    removeOwn(to);
    if (stats.isFile()) {
      copyFileSync(from, to, constants.COPYFILE_FICLONE);
      if (dirname(from) === this.source && mapFileNames.includes(basename(from)))
        writeFileSync(to, relocatePackages(readFileSync(from, 'utf8'), this.source, this.target));
      utimesSync(to, stats.atime, stats.mtime);
    } else linkEntry((stats.isSymbolicLink() && this.#findCopyOfTarget(from)) || from, to, from);
    this.#copied.set(to, stateOf(to));
  }
}

function stateOf(path: string): string {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats === undefined ? '' : [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
}

/** Replaces a link, because the next step deletes what the folder contains. */
function makeFolder(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === false) removeOwn(path);
  createFolders(path);
}

/** The outermost folder that belongs to the project. */
export function findTop(source: string): string {
  let top = source;
  for (let folder = dirname(source); folder !== dirname(folder); folder = dirname(folder)) {
    if (['package.json', 'node_modules', '.git'].some((name) => existsSync(join(folder, name)))) top = folder;
  }
  return top;
}
