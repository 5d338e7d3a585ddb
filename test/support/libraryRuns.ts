// The stored runs of test/programs/compare. A stored run belongs to the name of its test file, so those that use them are all called didItHelp.

import { programFiles, storedRun } from './storedRuns.ts';

const files = programFiles('compare', 'library.mjs', 'client.mjs');

/** Returns the path of the trace. `prefix` moves all lines. */
export function library(env: NodeJS.ProcessEnv = {}, prefix = ''): Promise<string> {
  return storedRun({ files: { ...files, 'library.mjs': prefix + files['library.mjs'] }, args: ['library.mjs'], env });
}

/** The first line of the server that contains `code`. */
export function lineOf(code: string): number {
  return files['library.mjs'].split('\n').findIndex((line) => line.includes(code)) + 1;
}
