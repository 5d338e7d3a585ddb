// Pauses a process between two runs of a search. Vitest's main process and a warm process of the program both do so.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pause, pauseFileName, pauseMark, resumeSignal } from '../../model/schedule/keptRunner.ts';
import { forgetLogged } from '../sharedLog.ts';

/** Returns the function that undoes what a run changes in the process. */
export function rememberProcess(): () => void {
  const cwd = process.cwd();
  const variables = { ...process.env };
  return () => {
    process.exitCode = undefined;
    process.chdir(cwd);
    for (const name of Object.keys(process.env)) if (!(name in variables)) delete process.env[name];
    for (const [name, value] of Object.entries(variables)) if (process.env[name] !== value) process.env[name] = value;
    forgetLogged();
  };
}

/** Tells the search that the run is over. The caller keeps the process running until `resume` is called. */
export function pause(folder: string, state: Omit<Pause, 'pid'>, resume: () => void): void {
  process.once(resumeSignal, resume);
  writeFileSync(join(folder, pauseFileName), JSON.stringify({ pid: process.pid, ...state } satisfies Pause));
  for (const stream of [process.stdout, process.stderr]) stream.write(pauseMark);
}
