// Records marks for the files that this thread reads and writes. Which read sees the data of which write is not known.
//
// A mark is recorded when a file is closed or gets its final name, because all data has been read or written by then.

import { constants } from 'node:fs';
import { sep } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import type { FileMode } from '../../../model/kinds/thingKinds.ts';
import { maskUrls } from '../../../model/texts/secrets.ts';
import { isInPackage } from '../../../model/userCode.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { absolutePath } from './absolutePath.ts';
import { descriptorPathsOn, opensForReading } from './descriptorPaths.ts';

// Captured at startup, because the program may replace it.
const OwnMap = Map;
const { O_APPEND, O_EXCL, O_TRUNC } = constants;
const descriptorPaths = descriptorPathsOn(process.platform);

/** The maximum number of marks per thread. Further file accesses are not observed, so they have no overhead. */
const maxMarks = 10_000;
/** The maximum number of open files to keep track of, including those that could not be opened. With more, all are forgotten. */
const maxOpen = 1000;
/** The number of consecutive closed descriptors without a matching path after which all paths are forgotten. */
const maxMisses = 20;

const read = codeOf(markKinds, 'fs.read');
const written = codeOf(markKinds, 'fs.write');

/** Folders of the operating system, which contain no data of the program. */
const foreignFolders = ['/proc/', '/sys/', '/dev/'];
/** Extensions of files that Node's module loader reads. */
const loadedKinds: ReadonlySet<string> = new Set(['js', 'cjs', 'mjs', 'jsx', 'ts', 'cts', 'mts', 'tsx', 'node']);
const loadedJson = /[\\/](?:package|[jt]sconfig(?:\.[^\\/]*)?)\.json$/i;

/** How many times a path is open for reading and for writing. */
interface OpenCounts {
  reads: number;
  writes: number;
}

interface OpenFile {
  readonly file: string;
  readonly isRead: boolean;
}

export class FileAccessMarks {
  readonly #recorder: Recorder;
  readonly #foreignFolders: readonly string[];
  /** Files opened synchronously, by descriptor. */
  readonly #openFiles = new Map<number, OpenFile>();
  /** Files opened asynchronously, by path, because their descriptors are unknown. */
  readonly #openPaths = new Map<string, OpenCounts>();
  readonly #currentSite: () => number;
  #marks = 0;
  #opens = 0;
  /** The number of consecutive closed descriptors that matched none of `#openPaths`. */
  #misses = 0;

  /** @param ownFolders - the tracer's own folders, which are ignored */
  constructor(recorder: Recorder, ownFolders: readonly string[], currentSite: () => number) {
    this.#currentSite = currentSite;
    this.#recorder = recorder;
    this.#foreignFolders = [...ownFolders.map((folder) => folder + sep), ...foreignFolders];
  }

  /** Whether file accesses are recorded at the moment. If not, no method needs to be called. */
  get isRecording(): boolean {
    return !this.#recorder.isSuppressed && ((this.#marks < maxMarks && this.#opens < 2 * maxMarks) || (refuse('files') ?? false));
  }

  /** To be called when a file is opened. `path`: as passed by the program; `descriptor`: a number if the file was opened synchronously. */
  opened(path: unknown, flags: unknown, descriptor: unknown): void {
    const isRead = opensForReading(Number(flags));
    const file = this.#userPath(path, isRead);
    if (file === undefined) return;
    this.#recordOpen(file, modeOf(Number(flags)));
    if (typeof descriptor === 'number') {
      if (this.#openFiles.size >= maxOpen) this.#openFiles.clear();
      this.#openFiles.set(descriptor, { file, isRead });
      return;
    }
    const counts = this.#openPaths.get(file) ?? { reads: 0, writes: 0 };
    if (isRead) counts.reads++;
    else counts.writes++;
    this.#openPaths.set(file, counts);
    if (this.#openPaths.size > maxOpen) this.#openPaths.clear();
  }

  /** To be called before a descriptor is closed. */
  closing(descriptor: unknown): void {
    if (typeof descriptor !== 'number') return;
    const openFile = this.#openFiles.get(descriptor);
    if (openFile !== undefined) this.#openFiles.delete(descriptor);
    // If native code closed the file without Node, its descriptor may have been reused for another file.
    if (openFile !== undefined && (this.#openPaths.size === 0 || this.#isStillOpen(openFile.file, descriptor))) {
      return this.#mark(openFile.isRead ? read : written, openFile.file);
    }
    if (this.#openPaths.size === 0) return;
    // It throws for a descriptor that is not open.
    const file = this.#recorder.withoutRecording(() => attempt(() => descriptorPaths.find(descriptor, this.#openPaths)));
    const counts = file === undefined ? undefined : this.#openPaths.get(file);
    if (file === undefined || counts === undefined) return this.#recordMiss();
    this.#misses = 0;
    const isRead = counts.writes === 0 || (counts.reads > 0 && descriptorPaths.isReadOnly(descriptor));
    if (isRead === undefined) return void this.#openPaths.delete(file);
    if (isRead) counts.reads--;
    else counts.writes--;
    if (counts.reads + counts.writes <= 0) this.#openPaths.delete(file);
    this.#mark(isRead ? read : written, file);
  }

  /** After many misses, the remaining paths are forgotten: probably they could not be opened. */
  #recordMiss(): void {
    if (++this.#misses < maxMisses) return;
    this.#misses = 0;
    this.#openPaths.clear();
  }

  /** To be called when one call starts to read or write a complete file, or to rename one to this path. @returns what to call if it succeeds */
  accessing(path: unknown, mode: FileMode): () => void {
    const file = this.#userPath(path, mode === 'read');
    if (file !== undefined) this.#recordOpen(file, mode);
    return () => this.#mark(mode === 'read' ? read : written, file);
  }

  #recordOpen(file: string, mode: FileMode): void {
    if (!this.#recorder.hasFullDetail) return;
    this.#opens++;
    this.#recorder.observe('fileOpened', this.#currentSite(), { path: maskUrls(file), mode });
  }

  #mark(kind: number, file: string | undefined): void {
    if (file === undefined) return;
    this.#marks++;
    const name = maskUrls(file);
    this.#recorder.begin(name.length).mark(this.#recorder.now(), kind, name);
  }

  /** The absolute path; undefined for files that are ignored, such as modules. */
  #userPath(path: unknown, isRead: boolean): string | undefined {
    if (typeof path !== 'string') return undefined;
    const file = absolutePath(path);
    if ((isRead && isLoaderFile(file)) || isInPackage(file)) return undefined;
    for (let index = 0; index < this.#foreignFolders.length; index++) if (file.startsWith(this.#foreignFolders[index]!)) return undefined;
    return file;
  }

  /** Whether the descriptor still refers to the file. True if that can't be found out. */
  #isStillOpen(file: string, descriptor: number): boolean {
    try {
      return this.#recorder.withoutRecording(() => descriptorPaths.find(descriptor, new OwnMap<string, true>().set(file, true))) === file;
    } catch {
      return true;
    }
  }
}

/** `flags`: as for `open`. A file that must not exist has no other writer. */
export function modeOf(flags: number): FileMode {
  if (opensForReading(flags)) return 'read';
  if (flags & O_APPEND) return 'append';
  return flags & O_TRUNC && !(flags & O_EXCL) ? 'replace' : 'update';
}

function isLoaderFile(file: string): boolean {
  const kind = file.slice(file.lastIndexOf('.') + 1);
  return loadedKinds.has(kind) || (kind === 'json' && loadedJson.test(file));
}
