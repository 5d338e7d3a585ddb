// The file in a run's folder by which threads tell that they instrument the files of packages, which a first run with `--deep` waits for.
//
// Before a file that is not in the cache, a thread appends a line with the name of its package. After it, it appends an empty line.

export const preparingFileName = 'preparing';

export interface Preparation {
  /** How many files have been started, and the package of the last one. */
  readonly files: number;
  readonly packageName: string;
  readonly isInFile: boolean;
}

export function parsePreparation(text: string): Preparation {
  const names = text.split('\n').filter((line) => line !== '');
  return { files: names.length, packageName: names.at(-1) ?? '', isInFile: names.length > 0 && !text.endsWith('\n\n') };
}
