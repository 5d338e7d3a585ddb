// Paths of a trace on disk: the `.ctrace` file of a complete run, and the `.ctrace-run` folder that a live run writes to.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { manifestFileName } from '../../model/contract/launch.ts';
import { runFolderExtension } from '../../ownFiles/ownNames.ts';

const extension = '.ctrace';

/** The path of the run's folder without its extension. Up to release 7, that is the whole path of the folder. */
export function stemOfTrace(file: string): string {
  return file.endsWith(extension) ? file.slice(0, -extension.length) : `${file}.segments`;
}

export function stemOfRunFolder(folder: string): string {
  return folder.endsWith(runFolderExtension) ? folder.slice(0, -runFolderExtension.length) : folder;
}

/** The folder in which the run that will become `file` is recorded. If that name is taken, the folder has a number and {@link outFileName}. */
export function runFolderOf(file: string): string {
  const stem = stemOfTrace(file);
  return isRunFolder(stem) && !isRunFolder(stem + runFolderExtension) ? stem : stem + runFolderExtension;
}

function isRunFolder(path: string): boolean {
  return existsSync(join(path, manifestFileName));
}

/** The file that a run becomes, unless its folder has {@link outFileName}. */
export function traceOfRunFolder(folder: string): string {
  return stemOfRunFolder(folder) + extension;
}

/** In a folder of a run whose name does not follow from its trace's: a file that contains the name of the trace. */
export const outFileName = 'out';
