// Records marks for the files that this thread reads and writes. Which read sees the data of which write is not known.
//
// A mark is recorded when a file is closed or gets its final name, because all data has been read or written by then.

import { dirname, sep } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import type { FileMode } from '../../../model/kinds/thingKinds.ts';
import { maskUrls } from '../../../model/texts/secrets.ts';
import { isInPackage } from '../../../model/userCode.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { modeOf } from '../../sources/fileModes.ts';
import { descriptorPathsOn, type OpenPath } from './descriptorPaths.ts';

// Captured at startup, because the program may replace it.
const OwnMap = Map;
const descriptorPaths = descriptorPathsOn(process.platform);

/** The maximum number of marks per thread. */
const maxMarks = 10_000;
/** The maximum number of open files to keep track of, including those that could not be opened. */
const maxOpen = 1000;
/** The number of consecutive closed descriptors without a matching path after which paths are forgotten. */
const maxMisses = 20;

const read = codeOf(markKinds, 'fs.read');
const written = codeOf(markKinds, 'fs.write');

/** Folders of the operating system, which contain no data of the program. */
const foreignFolders = ['/proc/', '/sys/', '/dev/'];
/** Extensions of files that Node's module loader reads. */
const loadedKinds: ReadonlySet<string> = new Set(['js', 'cjs', 'mjs', 'jsx', 'ts', 'cts', 'mts', 'tsx', 'node']);
const loadedJson = /[\\/](?:package|[jt]sconfig(?:\.[^\\/]*)?)\.json$/i;

/** How many times a path is open for reading and for writing. */
interface OpenCounts extends OpenPath {
  reads: number;
  writes: number;
}

interface OpenFile {
  readonly file: string;
  readonly isRead: boolean;
}

export const fileAccesses: Feature = {
  name: 'files',
  level: 'watch',
  start(tracer) {
    const marks = new FileAccessMarks(tracer);
    return {
      fileOpened: (file, flags, descriptor) => marks.opened(file, modeOf(flags), descriptor),
      fileClosing: (descriptor) => marks.closing(descriptor),
      fileAccessing: (file, mode) => marks.begin(file, mode),
      fileAccessed: (file, mode) => marks.mark(mode === 'read' ? read : written, file),
    };
  },
};

class FileAccessMarks {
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

  constructor({ recorder, stacks, contract }: Tracer) {
    const share = new Share();
    this.#currentSite = () => stacks.currentSite(share);
    this.#recorder = recorder;
    this.#foreignFolders = [contract.folder + sep, contract.cache + sep, dirname(contract.preload) + sep, ...foreignFolders];
  }

  opened(file: string, mode: FileMode, descriptor: unknown): void {
    if (!this.begin(file, mode)) return;
    const isRead = mode === 'read';
    if (typeof descriptor === 'number') {
      if (this.#openFiles.size >= maxOpen) {
        refuse('files');
        this.#openFiles.clear();
      }
      this.#openFiles.set(descriptor, { file, isRead });
      return;
    }
    const counts = this.#openPaths.get(file) ?? { reads: 0, writes: 0 };
    if (isRead) counts.reads++;
    else counts.writes++;
    this.#openPaths.set(file, counts);
    if (this.#openPaths.size > maxOpen) this.#forgetPaths();
  }

  /** To be called before a descriptor is closed. */
  closing(descriptor: number): void {
    const openFile = this.#openFiles.get(descriptor);
    if (openFile !== undefined) this.#openFiles.delete(descriptor);
    // If native code closed the file without Node, its descriptor may have been reused for another file.
    if (openFile !== undefined && (this.#openPaths.size === 0 || this.#isStillOpen(openFile.file, descriptor))) {
      return this.mark(openFile.isRead ? read : written, openFile.file);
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
    this.mark(isRead ? read : written, file);
  }

  /** After many misses, the remaining paths are forgotten: probably they could not be opened. */
  #recordMiss(): void {
    if (++this.#misses < maxMisses) return;
    this.#misses = 0;
    this.#forgetPaths();
  }

  /** Nothing reports that an asynchronous `open` has failed. A lost write can cost a finding, so writes stay while they can be found. */
  #forgetPaths(): void {
    const paths = this.#openPaths;
    paths.forEach(({ writes }, path) => void (writes === 0 && paths.delete(path) && refuse('details')));
    paths.forEach((_, path) => void (paths.size > descriptorPaths.maxPaths && paths.delete(path) && refuse('files')));
  }

  /** @returns false for files that are ignored, such as modules */
  begin(file: string, mode: FileMode): boolean {
    if ((mode === 'read' && isLoaderFile(file)) || isInPackage(file)) return false;
    for (let index = 0; index < this.#foreignFolders.length; index++) if (file.startsWith(this.#foreignFolders[index]!)) return false;
    if (this.#marks >= maxMarks || this.#opens >= 2 * maxMarks) return refuse('files') ?? false;
    if (!this.#recorder.hasFullDetail) return true;
    this.#opens++;
    this.#recorder.observe('fileOpened', this.#currentSite(), { path: maskUrls(file), mode });
    return true;
  }

  mark(kind: number, file: string): void {
    if (this.#marks++ >= maxMarks) return refuse('files');
    const name = maskUrls(file);
    this.#recorder.begin(name.length).mark(this.#recorder.now(), kind, name);
  }

  /** Whether the descriptor still refers to the file. True if that can't be found out. */
  #isStillOpen(file: string, descriptor: number): boolean {
    try {
      return this.#recorder.withoutRecording(() => descriptorPaths.find(descriptor, new OwnMap<string, OpenPath>().set(file, {}))) === file;
    } catch {
      return true;
    }
  }
}

function isLoaderFile(file: string): boolean {
  const kind = file.slice(file.lastIndexOf('.') + 1);
  return loadedKinds.has(kind) || (kind === 'json' && loadedJson.test(file));
}
