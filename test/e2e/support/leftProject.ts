// Creates a project with the programs of test/programs/left, and starts one with the command line.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { commandLine, makeFolder, programs } from './runs.ts';

export const node = process.execPath;
export const secret = 'hunterTwoSecret';
export const env = { ...process.env, SECRET: secret };

export function makeProject(files: Record<string, string> = {}): string {
  const cwd = makeFolder();
  cpSync(join(programs, 'left'), cwd, { recursive: true });
  cpSync(join(cwd, 'library.mjs'), join(cwd, 'node_modules/library/index.js'));
  writeFileSync(join(cwd, 'node_modules/library/package.json'), '{"type":"module","main":"index.js"}');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return cwd;
}

/** Resolves when the program has printed its pid. */
export async function start(cwd: string, ...args: string[]) {
  const launcher = spawn(node, [commandLine, 'run', '--out', 'run.ctrace', ...args], { cwd, env });
  onTestFinished(() => void launcher.kill('SIGKILL'));
  const report = launcher.stderr.toArray().then((chunks) => chunks.join(''));
  const pid = Number(String((await once(launcher.stdout, 'data'))[0]));
  // A test that fails has not stopped it.
  onTestFinished(
    () => void (launcher.exitCode === null && launcher.signalCode === null && valueOrNull(() => process.kill(pid, 'SIGKILL'))),
  );
  return { pid, report, trace: join(cwd, 'run.ctrace') };
}
