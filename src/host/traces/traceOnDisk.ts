// Paths of a trace on disk: the `.ctrace` file of a complete run, and the folder of the same name that a live run writes to.

const extension = '.ctrace';

/** The folder in which the run that will become `file` is recorded. If that name is taken, the folder has a number and {@link outFileName}. */
export function runFolderOf(file: string): string {
  return file.endsWith(extension) ? file.slice(0, -extension.length) : `${file}.segments`;
}

/** In a folder of a run whose name does not follow from its trace's: a file that contains the name of the trace. */
export const outFileName = 'out';
