// Calls the commands that read input, load invariants or exit by themselves in this process.

import { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import type { ProcessResult } from '../../unit/cli/commandLine.ts';
import { runCliHere } from './runCliHere.ts';

/** Like `runCliHere`. `env`: further variables. */
export async function launchHere(cwd: string, args: readonly string[], { env = {}, input = '' } = {}): Promise<ProcessResult> {
  const spies = [
    vi.spyOn(process, 'exit').mockReturnValue(undefined as never),
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as never),
  ];
  try {
    return await runCliHere({ cwd, env: { ...process.env, ...env } }, ...args);
  } finally {
    // Some commands exit after these steps.
    await setImmediate();
    for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write('', resolve));
    for (const spy of spies) spy.mockRestore();
  }
}
