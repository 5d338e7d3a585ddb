// Answers a search of the editor with a stored result.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { installedFolderOf } from './server.ts';
import { workspace } from './sharedWorkbench.ts';
import { copyRelocated, searches, storedFolder, storedProject } from './stored.ts';
import type { Workbench } from './workbench.ts';

/**
 * While `search` runs, the installed command line only prints the stored report.
 * Fails unless the editor has started it in the folder and with the arguments with which that report was recorded.
 */
export async function withStoredSearch<Result>(
  { server }: Workbench,
  name: keyof typeof searches,
  search: () => Promise<Result>,
): Promise<Result> {
  const traces = join(workspace, '.trace-concurrency');
  for (const file of readdirSync(join(storedFolder, name)))
    copyRelocated(join(storedFolder, name, file), join(traces, file), storedProject, workspace);
  const commandLine = join(installedFolderOf(server), 'dist/cli.cjs');
  const original = readFileSync(commandLine);
  const callFile = join(traces, `${name}.call.json`);
  writeFileSync(
    commandLine,
    `const fs = require('node:fs');
    fs.writeFileSync(${JSON.stringify(callFile)}, JSON.stringify([process.cwd(), ...process.argv.slice(2)]));
    process.exitCode = ${name === 'fixedRace' ? 0 : 1};
process.stdout.write(fs.readFileSync(${JSON.stringify(join(traces, 'report.json'))}));`,
  );
  const result = await search().finally(() => writeFileSync(commandLine, original));
  const call = JSON.parse(readFileSync(callFile, 'utf8')) as string[];
  const isCommon = (word: string, at: number): boolean =>
    word === '--progress' || [word, call[at - 1]].some((each) => /^--(node|out)$/.test(each));
  const { cwd, args } = searches[name];
  expect.soft(call.filter((word, at) => !isCommon(word, at))).toEqual([join(workspace, cwd), 'explore', '--json', ...args]);
  expect.soft(dirname(call[call.indexOf('--out') + 1])).toBe(traces);
  return result;
}
