// Finds the files that a project has told its debugger to skip. The ends of a message are then looked for outside of them.
//
// With `"skipFiles": ["${workspaceFolder}/lib/**"]` in /shop/.vscode/launch.json, /shop/lib/bus.ts is skipped, and /shop/main.ts is not.
// The nearest launch.json above a file decides, so the answer is the same however the program was started.

import { dirname, isAbsolute, relative } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { entryOf } from '../../model/entryOf.ts';
import { withoutByteOrderMark } from '../../model/texts/jsonFile.ts';
import { isInPackage, isInPackageFolder } from '../../model/userCode.ts';
import { join } from '../base/joinPath.ts';
import { existsSync } from '../base/originalFs.ts';
import { matchesGlob, withLibraries } from './libraries.ts';
import { readRegularFile } from './sourceMap.ts';

interface Pattern {
  /** Absolute, or relative to the folder of the project. */
  readonly glob: string;
  readonly isNegated: boolean;
}

interface Project {
  readonly folder: string;
  /** One for each configuration that skips any code of the user. */
  readonly lists: readonly (readonly Pattern[])[];
}

type LaunchFile = { readonly configurations: readonly { readonly skipFiles?: readonly string[] }[] };

const maxLaunchBytes = 1e6;

export class SkipFiles {
  /** Whether any file so far belongs to a project that skips files. */
  isInUse = false;
  readonly #projectByFolder = new Map<string, Project | null>();
  readonly #isSkipped = new Map<string, boolean>();

  /** Whether skipped code may call the functions of this file as its handlers. To be called when the file is loaded. */
  mayHaveHandlers(file: string): boolean {
    return this.#projectOf(file) !== null && !this.has(file);
  }

  has(file: string): boolean {
    if (!this.isInUse) return false;
    return entryOf(this.#isSkipped, file, () => {
      const project = this.#projectOf(file);
      return project !== null && isSkippedIn(project, file);
    });
  }

  #projectOf(file: string): Project | null {
    if (!isAbsolute(file) || isInPackage(file)) return null;
    const project = this.#projectAround(dirname(file));
    this.isInUse ||= project !== null;
    return project;
  }

  #projectAround(folder: string): Project | null {
    return entryOf(this.#projectByFolder, folder, () => {
      const launchFile = join(folder, '.vscode', 'launch.json');
      // The file belongs to the editor, which reports its errors.
      if (attempt(() => existsSync(launchFile))) return attempt(() => readProject(folder, launchFile)) ?? null;
      return dirname(folder) === folder ? null : this.#projectAround(dirname(folder));
    });
  }
}

/** Those of this thread. */
export const skipFiles: SkipFiles = new SkipFiles();

function readProject(folder: string, launchFile: string): Project | null {
  const text = withoutByteOrderMark(readRegularFile(launchFile, maxLaunchBytes));
  const { configurations } = withLibraries((libraries) => libraries.parseJsonWithComments<LaunchFile>(text));
  const all = configurations.map((configuration) => (configuration.skipFiles ?? []).filter(isAboutUserCode).map(readPattern));
  const lists = all.filter((list) => list.some(({ isNegated }) => !isNegated));
  return lists.length === 0 ? null : { folder, lists };
}

function isAboutUserCode(text: string): boolean {
  return !text.includes('<node_internals>') && !isInPackageFolder(text);
}

function readPattern(text: string): Pattern {
  const isNegated = text.startsWith('!');
  const glob = text.slice(isNegated ? 1 : 0).replace(/^\$\{workspace(?:Folder|Root)\}[\\/]/, '');
  return { glob, isNegated };
}

/** The last pattern of a list that matches decides. */
function isSkippedIn({ folder, lists }: Project, file: string): boolean {
  const inProject = relative(folder, file);
  const matches = ({ glob }: Pattern): boolean => attempt(() => matchesGlob(isAbsolute(glob) ? file : inProject, glob)) === true;
  return lists.some((list) => list.findLast(matches)?.isNegated === false);
}
