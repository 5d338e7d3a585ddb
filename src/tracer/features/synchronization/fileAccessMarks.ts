// Records marks for the files that this thread reads and writes. Which read sees the data of which write is not known.
//
// A mark is recorded when a file is closed or gets its final name, because all data has been read or written by then.

import { dirname, sep } from 'node:path';
import { type FileMode, opensFile } from '../../../model/kinds/thingKinds.ts';
import { schedulerVariable } from '../../../model/schedule/contract.ts';
import { isInPackage } from '../../../model/userCode.ts';
import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { Budget } from '../../base/budget.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';

/** For each thread: a burst of accesses, and then one per interval. */
const maxBurst = 20_000;
const intervalNs = 2e6;
const maxModules = 10_000;

const read = codeOf(markKinds, 'fs.read');
const written = codeOf(markKinds, 'fs.write');

/** Folders of the operating system, which contain no data of the program. */
const foreignFolders = ['/proc/', '/sys/', '/dev/'];
/** Extensions of files that Node's module loader reads. */
const loadedKinds: ReadonlySet<string> = new Set(['js', 'cjs', 'mjs', 'jsx', 'ts', 'cts', 'mts', 'tsx', 'node']);
const loadedJson = /[\\/](?:package|[jt]sconfig(?:\.[^\\/]*)?)\.json$/i;

export const fileAccesses: Feature = {
  name: 'files',
  level: 'watch',
  start(tracer) {
    const marks = new FileAccessMarks(tracer);
    return {
      fileAccessing: (file, mode) => marks.begin(file, mode),
      fileAccessed: (file, mode) => marks.mark(mode === 'read' ? read : written, file),
    };
  },
};

class FileAccessMarks {
  readonly #recorder: Recorder;
  readonly #foreignFolders: readonly string[];
  readonly #stacks: Tracer['stacks'];
  readonly #share = new Share();
  readonly #accesses = new Budget(maxBurst, intervalNs);
  #modules = 0;

  constructor({ recorder, stacks, contract }: Tracer) {
    this.#stacks = stacks;
    this.#recorder = recorder;
    const ownFolders = [contract.folder, contract.cache, dirname(contract.preload), process.env[schedulerVariable] || contract.folder];
    this.#foreignFolders = [...ownFolders.map((folder) => folder + sep), ...foreignFolders];
  }

  /** @returns false for files that are ignored, such as modules */
  begin(file: string, mode: FileMode): boolean {
    const hasNoRecord = !this.#recorder.hasFullDetail && !opensFile(mode);
    if (hasNoRecord || isInPackage(file)) return false;
    for (let index = 0; index < this.#foreignFolders.length; index++)
      if ((file + sep).startsWith(this.#foreignFolders[index]!)) return false;
    if (mode === 'read' && isLoaderFile(file)) return this.#noteModule(file);
    if (!this.#accesses.take(this.#recorder.clock.time)) return refuse('files') ?? false;
    if (!this.#recorder.hasFullDetail) return true;
    const site = this.#stacks.currentSite(this.#share);
    this.#recorder.observe('fileOpened', site, { path: file, mode, packageSource: this.#stacks.packageSite() });
    return true;
  }

  #noteModule(file: string): false {
    if (this.#recorder.hasFullDetail && this.#modules++ < maxModules) this.#recorder.observe('moduleRead', 0, { path: file });
    return false;
  }

  mark(kind: number, file: string): void {
    this.#recorder.begin(file.length).mark(this.#recorder.now(), kind, file);
  }
}

function isLoaderFile(file: string): boolean {
  const kind = file.slice(file.lastIndexOf('.') + 1);
  return loadedKinds.has(kind) || (kind === 'json' && loadedJson.test(file));
}
