// A copy of the project for one run at a time, so that runs neither disturb each other nor change the user's files.

import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  rmSync,
  type Stats,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { tracesFolderName } from '../../model/launch.ts';
import { describeSystemError, HostError } from '../errors.ts';

/** These are large and rarely written, so they are linked instead. */
const linked: ReadonlySet<string> = new Set(['node_modules', '.git']);
/** What the temporary folder keeps between runs. */
const caches = /^(jest|node-compile-cache|tsx-)/;
const limits = { files: 20_000, bytes: 1e9 };

export class ScratchCopy {
  /** The copy of the project's folder. */
  readonly root: string;
  /** For the temporary files of the run. */
  readonly temporary: string;
  readonly #source: string;
  readonly #parent: string;
  /** The state of each copied file, to see whether a run has changed it. */
  readonly #copied = new Map<string, string>();
  #total = { files: 0, bytes: 0 };

  /**
   * @param folder - an empty folder
   * @throws the Node.js system error
   */
  constructor(source: string, folder: string) {
    this.#source = source;
    this.temporary = join(folder, 'tmp');
    // The project may use files and packages of the folders above it, so their other entries are linked.
    const top = findTop(source);
    this.root = join(folder, 'copy', basename(top), relative(top, source));
    mkdirSync(this.root, { recursive: true });
    this.#parent = realpathSync(dirname(this.root));
    for (let [from, to] = [source, this.root]; from !== top; [from, to] = [dirname(from), dirname(to)]) {
      const others = readdirSync(dirname(from)).filter((name) => name !== basename(from));
      for (const name of others) symlinkSync(join(dirname(from), name), join(dirname(to), name), 'junction');
    }
  }

  /** Undoes what the last run has changed. @throws HostError OUTPUT_UNWRITABLE */
  reset(): void {
    try {
      if (realpathSync(dirname(this.root)) !== this.#parent) throw new Error('a run has replaced a folder above the copy by a link');
      makeFolder(this.temporary);
      for (const name of readdirSync(this.temporary)) if (!caches.test(name)) remove(join(this.temporary, name));
      this.#total = { files: 0, bytes: 0 };
      this.#copyFolder(this.#source, this.root);
    } catch (error) {
      const problem = `${this.#source} can't be copied: ${describeSystemError(error)}`;
      throw new HostError('OUTPUT_UNWRITABLE', `${problem}; use --in-place to run in the folder itself`, { cause: error });
    }
  }

  #copyFolder(source: string, target: string): void {
    makeFolder(target);
    const names = new Set(readdirSync(source).filter((name) => name !== tracesFolderName));
    for (const name of readdirSync(target)) if (!names.has(name)) remove(join(target, name));
    for (const name of names) {
      const [from, to] = [join(source, name), join(target, name)];
      const stats = lstatSync(from, { throwIfNoEntry: false });
      // The copy is inside the project if that is the temporary folder.
      if (stats === undefined || from === dirname(dirname(this.temporary))) continue;
      if (stats.isDirectory() && !linked.has(name)) this.#copyFolder(from, to);
      else this.#copyEntry(from, to, stats);
    }
  }

  #copyEntry(from: string, to: string, stats: Stats): void {
    this.#total.bytes += stats.size;
    if (++this.#total.files > limits.files || this.#total.bytes > limits.bytes) throw new Error('it has more than 20,000 files or 1 GB');
    if (this.#copied.get(to) === stateOf(to)) return;
    remove(to);
    if (stats.isFile()) {
      copyFileSync(from, to, constants.COPYFILE_FICLONE);
      utimesSync(to, stats.atime, stats.mtime);
    } else symlinkSync(stats.isSymbolicLink() ? readlinkSync(from) : from, to, 'junction');
    this.#copied.set(to, stateOf(to));
  }
}

function stateOf(path: string): string {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats === undefined ? '' : [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
}

/** Replaces a link, because the next step deletes what the folder contains. */
function makeFolder(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === false) remove(path);
  mkdirSync(path, { recursive: true });
}

/** Removes links, not their targets. */
function remove(path: string): void {
  rmSync(path, { recursive: true, force: true });
}

/** The outermost folder that belongs to the project. */
function findTop(source: string): string {
  let top = source;
  for (let folder = dirname(source); folder !== dirname(folder); folder = dirname(folder)) {
    if (['package.json', ...linked].some((name) => existsSync(join(folder, name)))) top = folder;
  }
  return top;
}
