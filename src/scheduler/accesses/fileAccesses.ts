// Turns the calls of files into reads and writes, so that operations on different files are independent.
//
//     readFile('data/a')       reads the entry `a` of `data`, and the entry `data` of the project
//     writeFile('data/b')      reads likewise, and writes the entry `b` of `data`
//     readdir('data')          reads all entries of `data`
//
// A file has such a name only in a folder of which each run has its own copy, and only if no link leads to it. Any other call reads all
// files, and any other change writes them.

import { dirname, relative, resolve, sep } from 'node:path';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import { type FileLookup, isInside } from '../files/fileLookup.ts';
import type { Footprints } from './footprints.ts';

/** The number of a root, and then the entries that lead from there to the file. Undefined stands for any file. */
export type FileName = readonly string[] | undefined;

/** The native functions that use only the file of their first argument, and the entries in it. */
const callsOfOneFile =
  /^(?:open(?:FileHandle)?|close|access|existsSync|[fl]?stat|readdir|mkdir|rmdir|unlink|read(?:Buffers|FileUtf8)?|write(?:Buffers?|String|FileUtf8)|ftruncate|f(?:data)?sync)$/;
/** A folder that has an entry for each changed file. */
const changedFiles = 'changed';

export class FileAccesses {
  readonly #lookup: FileLookup;
  readonly #roots: readonly string[];
  readonly #footprints: () => Footprints;
  /** The open files, by descriptor. Each entry is also the owner of the file position, which even a read moves. */
  readonly #opened = new Map<number, { readonly path: string; readonly id: string | undefined }>();

  constructor(lookup: FileLookup, roots: readonly string[], footprints: () => Footprints) {
    this.#lookup = lookup;
    this.#roots = roots.map((root) => lookup.realPathOf(root));
    this.#footprints = footprints;
  }

  noteOpened(descriptor: number, file: unknown): void {
    if (typeof file !== 'string') return void this.#opened.delete(descriptor);
    const opened = { path: resolve(file), id: this.#lookup.inodeOf(descriptor)?.id };
    this.#opened.set(descriptor, opened);
    this.#footprints().noteBirth(opened);
  }

  /** Returns the name of the file that a native function uses. `file` is the first argument of that function. */
  nameOf(call: string, file: unknown): FileName {
    if (!callsOfOneFile.test(call)) return undefined;
    if (typeof file === 'string') return file.includes('..') ? undefined : this.#nameOfPath(resolve(file));
    const opened = this.#findOpened(file);
    return opened && this.#nameOfPath(opened.path, opened.id);
  }

  noteCall(call: string, file: unknown): FileName {
    const footprints = this.#footprints();
    const opened = this.#findOpened(file);
    const name = this.nameOf(call, file);
    if (opened !== undefined) footprints.access(opened, undefined, true);
    else if (typeof file === 'number') footprints.accessWorld(`descriptor ${file}`, true);
    footprints.accessWorld('files', false);
    if (name === undefined) footprints.accessFolder(changedFiles, undefined, false);
    for (const at of name?.keys() ?? []) footprints.accessFolder(name!.slice(0, at + 1).join('/'), name![at + 1], false);
    return name;
  }

  noteChange({ path, id }: FileChange): FileName {
    const footprints = this.#footprints();
    // A recursive `mkdir` also creates the folders above.
    const name = this.#lookup.inodeOf(dirname(path)) && !path.endsWith('XXXXXX') ? this.#nameOfPath(path, id ?? undefined) : undefined;
    if (name === undefined || name.length === 1) return void footprints.accessWorld('files', true);
    footprints.accessFolder(name.slice(0, -1).join('/'), name.at(-1), true);
    footprints.accessFolder(changedFiles, name.join('/'), true);
    return name;
  }

  #findOpened(file: unknown): { readonly path: string; readonly id: string | undefined } | undefined {
    const opened = typeof file === 'number' ? this.#opened.get(file) : undefined;
    return opened !== undefined && opened.id === this.#lookup.inodeOf(file as number)?.id ? opened : undefined;
  }

  /** `id` identifies the inode to which the path must still lead. */
  #nameOfPath(path: string, id?: string): FileName {
    const root = this.#roots.findIndex((each) => isInside(path, [each]));
    if (root < 0 || this.#lookup.realPathOf(path) !== path) return undefined;
    const inode = this.#lookup.inodeOf(path);
    if ((id !== undefined && inode?.id !== id) || inode?.hasOtherNames) return undefined;
    // Some file systems ignore the case and the form of a name.
    const inRoot = relative(this.#roots[root]!, path).normalize().toLowerCase();
    return [String(root), ...(inRoot === '' ? [] : inRoot.split(sep))];
  }
}

/** Whether the two are one file, or one is a folder above the other. */
export function mayBeRelated(one: FileName, other: FileName): boolean {
  return one === undefined || other === undefined || one.every((entry, at) => at >= other.length || entry === other[at]);
}
