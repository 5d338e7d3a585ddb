// Observes the calls by which a thread changes files, each just before it takes place.

import { constants } from 'node:fs';
import { dirname } from 'node:path';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import { fileOfJob, type JobFile } from '../../tracer/base/fileJobs.ts';
import { intercept, type Method } from '../../tracer/base/patch.ts';
import { whenOpened } from '../../tracer/base/whenOpened.ts';
import type { Internals, Methods } from '../internals.ts';
import { watchAddonDatabases, watchDatabases, watchLocalStorage } from './databases.ts';
import type { FileLookup } from './fileLookup.ts';

const { O_WRONLY, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_RDWR, O_DSYNC = 0, O_SYNC = 0, COPYFILE_EXCL } = constants;

/** Calls that can't have an effect are left out, such as `mkdir` of a folder that exists. Create it before file operations are held. */
export class FileCalls {
  readonly #files: Methods;
  readonly #lookup: FileLookup;
  readonly #onChange: (change: FileChange) => void;

  constructor(internals: Internals, lookup: FileLookup, onChange: (change: FileChange) => void) {
    this.#files = internals.binding('fs');
    this.#lookup = lookup;
    this.#onChange = onChange;
    this.#watchContents();
    this.#watchNames();
    for (const name of ['open', 'openFileHandle']) intercept(this.#files, name, (open, self, args) => this.#open(open, self, args));
    watchDatabases(internals, { onWritable: (path) => this.#changeFile(path, O_CREAT, 'native') });
    watchLocalStorage(internals, (path) => this.#changeFile(path, O_CREAT, 'native'));
    watchAddonDatabases({ onWritable: (path) => this.#changeFile(path, O_CREAT, 'native') });
  }

  #watchContents(): void {
    const writeWhole = ([file, flags]: unknown[]): void => {
      if (typeof file !== 'number' && (flags as number) & O_TRUNC) this.#changeFile(file, flags as number, 'overwrite');
      this.#changeFile(file, flags as number);
    };
    this.#before(['writeBuffer', 'writeBuffers', 'writeString'], ([fd]) => this.#changeFile(fd, 0));
    this.#before(['ftruncate'], ([fd, size]) => this.#changeFile(fd, 0, 'overwrite', size as number));
    this.#before(['writeFileUtf8'], ([file, , flags]) => writeWhole([file, flags]));
    this.#beforeJob('WriteFileJob', ({ path, flags }) => writeWhole([path, flags]));
    this.#before(['copyFile'], ([from, to, mode]) => {
      if (this.#exists(from)) writeWhole([to, O_CREAT | O_TRUNC | ((mode as number) & COPYFILE_EXCL ? O_EXCL : 0)]);
    });
    this.#before(['chmod', 'chown', 'utimes', 'fchmod', 'fchown', 'futimes'], ([file]) => this.#changeFile(file, 0, 'touch'));
  }

  #watchNames(): void {
    const lookup = this.#lookup;
    const change = (path: unknown): void => this.#onChange({ action: 'name', path: lookup.realNameOf(textOf(path)), id: null });
    const copyTo = (to: unknown): void => change(lookup.realPathOf(textOf(to)));
    this.#before(['unlink', 'rmdir', 'rmSync', 'lchown', 'lutimes'], ([path]) => this.#exists(path) && change(path));
    this.#before(['mkdir'], ([path]) => this.#exists(path) || change(path));
    this.#before(['symlink'], ([, path]) => this.#exists(path) || change(path));
    this.#before(['mkdtemp', 'mkstemp'], ([prefix]) => change(`${textOf(prefix)}XXXXXX`));
    this.#before(['rename', 'link'], ([from, to]) => this.#exists(from) && [from, to].map(change));
    this.#before(['cpSyncOverrideFile'], ([, to]) => change(to));
    this.#before(['cpSyncCopyDir'], ([, to]) => copyTo(to));
    this.#beforeJob('CpDirJob', ({ path }) => copyTo(path));
  }

  #open(open: Method, self: object, args: unknown[]): unknown {
    const [file, flags, , request] = args as [unknown, number, unknown, unknown];
    if ((flags & (O_WRONLY | O_RDWR | O_CREAT)) === 0) return Reflect.apply(open, self, args);
    const path = this.#lookup.realPathOf(textOf(file));
    if (flags & O_TRUNC) this.#changeFile(file, flags, 'overwrite');
    // A descriptor that can only write counts at once, because it may be meant for another program.
    else if (flags & O_WRONLY || !this.#exists(path)) this.#changeFile(file, flags, 'touch');
    const result = Reflect.apply(open, self, args);
    whenOpened(request, result, (descriptor) => this.#lookup.noteOpened(descriptor, path, flags));
    return result;
  }

  /**
   * `pathFlags` apply if `file` is a path. Without `action`, the call is a write, and the flags say whether it appends. With `overwrite`,
   * it truncates the file to `size`, which no flag syncs.
   */
  #changeFile(file: unknown, pathFlags: number, action?: FileChange['action'], size = 0): void {
    const found = typeof file === 'number' ? this.#lookup.fileOf(file) : this.#findFile(textOf(file), pathFlags);
    if (found === undefined) return;
    const { path, id, flags } = found;
    if (action === undefined && flags & (O_DSYNC | O_SYNC)) this.#onChange({ action: 'syncedWrite', path, id });
    else
      this.#onChange({
        action: action ?? (flags & O_APPEND ? 'append' : 'overwrite'),
        path,
        id,
        truncatesTo: action === 'overwrite' ? size : undefined,
      });
  }

  /** Undefined if it is no regular file, or if it can't be opened with these flags. */
  #findFile(given: string, flags: number): (Omit<FileChange, 'action'> & { readonly flags: number }) | undefined {
    const inode = this.#lookup.inodeOf(given);
    const path = this.#lookup.realPathOf(given);
    const opens = inode === undefined ? flags & O_CREAT && this.#exists(dirname(path)) : inode.type === 'file' && !(flags & O_EXCL);
    return opens ? { path, id: inode?.id ?? null, flags } : undefined;
  }

  #exists(path: unknown): boolean {
    return this.#lookup.inodeOf(textOf(path), false) !== undefined;
  }

  #before(names: readonly string[], note: (args: unknown[]) => unknown): void {
    for (const name of names)
      intercept(this.#files, name, (call, self, args) => {
        note(args);
        return Reflect.apply(call, self, args);
      });
  }

  /** Only newer versions of Node.js have these jobs. */
  #beforeJob(name: string, note: (file: JobFile) => void): void {
    const Job = this.#files[name] as Methods | undefined;
    if (Job === undefined) return;
    intercept(Job.prototype as object, 'run', (run, job, args) => {
      note(fileOfJob(job));
      return Reflect.apply(run, job, args);
    });
  }
}

function textOf(path: unknown): string {
  return String(ArrayBuffer.isView(path) ? Buffer.from(path as Uint8Array) : path);
}
