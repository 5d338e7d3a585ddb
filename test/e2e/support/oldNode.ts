// A user's machine with a Node.js that is too old: its own home folder and PATH, and an npm that the test writes.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { cacheFolder } from '../../../src/host/files/cacheFolder.ts';
import { findOnPath } from '../../../src/host/system/commands.ts';
import { commandLine, type Ending, makeFolder } from './runs.ts';

export interface Machine {
  /** The home folder, which is also the current one. */
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** The command that starts the command line. Its Node.js reports version 20; `npm run soak -- installation` uses a real one. */
  readonly oldCommandLine: readonly [string, ...string[]];
  write(path: string, content: string): void;
  /** Links the Node.js that runs the tests, and returns the link. */
  addSupportedNode(path: string): string;
}

/** It is deleted after the test. */
export function makeMachine(): Machine {
  const cwd = realpathSync(makeFolder());
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 3 }));
  const prepare = (path: string): string => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    return join(cwd, path);
  };
  const write = (path: string, content: string): void => writeFileSync(prepare(path), content, { mode: 0o755 });
  write('old.cjs', "Object.defineProperty(process.versions, 'node', { value: '20.11.0' });");
  write('bin/node', '#!/bin/sh\necho v20.11.0\n');
  for (const name of ['tar', 'gzip', 'cp', 'sleep', 'script', 'setsid'])
    for (const file of findOnPath(name, process.env).slice(0, 1)) symlinkSync(file, prepare(`bin/${name}`));
  return {
    cwd,
    env: { HOME: cwd, XDG_CACHE_HOME: join(cwd, 'cache'), PATH: join(cwd, 'bin') },
    oldCommandLine: [process.execPath, '--require', join(cwd, 'old.cjs'), commandLine],
    write,
    addSupportedNode(path) {
      symlinkSync(process.execPath, prepare(path));
      return join(cwd, path);
    },
  };
}

/** Gives the machine the cache and the startup snapshot of the tests. Without them, each process would compile its code again. */
export function withWarmCache(machine: Machine): Machine {
  machine.env.XDG_CACHE_HOME = dirname(cacheFolder(process.env, process.platform));
  if (process.env.NODE_OPTIONS) machine.env.NODE_OPTIONS = process.env.NODE_OPTIONS;
  return machine;
}

export interface Session {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves when stdout has this text after the text that was awaited before. */
  read(text: string): Promise<void>;
  readonly ended: Promise<Ending>;
}

/** Starts a command in a process group of its own, which is killed after the test. */
export function startSession({ cwd, env }: Pick<Machine, 'cwd' | 'env'>, [file, ...args]: readonly string[]): Session {
  const child = spawn(file!, args, { cwd, env, detached: true });
  onTestFinished(() => void (child.exitCode === null && child.signalCode === null && process.kill(-child.pid!, 'SIGKILL')));
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text));
  const ended = once(child, 'close').then(([code, signal]) => ({ ...output, code, signal }) as Ending);
  let position = 0;
  const read = async (text: string): Promise<void> => {
    while (!output.stdout.includes(text, position)) {
      const result = await Promise.race([once(child.stdout, 'data'), ended]);
      if ('code' in result) throw new Error(`It ended before printing ${text}: ${JSON.stringify(result)}`);
    }
    position = output.stdout.indexOf(text, position) + text.length;
  };
  return { child, read, ended };
}

/** Like {@link startSession}, in the foreground of a terminal. Its stdout has all that the terminal shows. */
export function startInTerminal(machine: Machine, command: readonly string[]): Session {
  return startSession(machine, ['script', '-qec', `exec ${command.map((word) => `'${word}'`).join(' ')}`, '/dev/null']);
}
