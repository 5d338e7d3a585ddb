// Calls the commands that start programs or load invariants in this process, which saves the start of the command line.

import { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import type { ProcessResult } from '../../unit/cli/commandLine.ts';
import { runCliHere } from './runCliHere.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const;

interface Options {
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/** Like `runCliHere`. The program of `run` must not end by a signal, and its output is captured only with `--start`. */
export async function launchHere(cwd: string, args: readonly string[], { env = {}, input = '' }: Options = {}): Promise<ProcessResult> {
  const listeners = new Set(signals.flatMap((name) => process.listeners(name)));
  const spies = [
    vi.spyOn(process, 'exit').mockReturnValue(undefined as never),
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as never),
  ];
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  try {
    return await runCliHere(cwd, ...args);
  } finally {
    // Some commands exit after these steps.
    await setImmediate();
    for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write('', resolve));
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllEnvs();
    for (const name of signals) for (const added of process.listeners(name)) if (!listeners.has(added)) process.off(name, added);
  }
}
