// Runs the tests outside of test/integration as on a slow machine: with a third of two cores, and with a throttled browser.
// It needs root on Linux.
// SLOW_PATHS chooses paths below test/ instead, separated by commas.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { ownFolders } from '../../scripts/testing/suites.mjs';
import { createCpuGroup } from './cpuGroup.ts';
import type { SoakResult } from './soak.ts';

const slowdown = 3;
/** The tests are made for two cores, so a third of many cores would not slow them down. */
const cores = Math.min(2, availableParallelism()) / slowdown;
const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const group = createCpuGroup(cores);
  const command = [process.execPath, 'scripts/test.mjs', ...(process.env.SLOW_PATHS?.split(',') ?? ownFolders)];
  const env = { ...process.env, TEST_BROWSER_SLOWDOWN: String(slowdown) };
  const tests = spawn('sh', group.shellArguments(command), { env, stdio: 'inherit' });
  // This process outlives a signal, to remove the group.
  const forward = (signal: NodeJS.Signals): void => void tests.kill(signal);
  for (const signal of stopSignals) process.on(signal, forward);
  const [code, endedBy] = await once(tests, 'exit').finally(group.remove);
  for (const signal of stopSignals) process.off(signal, forward);
  if (stopSignals.includes(endedBy)) process.kill(process.pid, endedBy);
  yield { text: `the tests with ${cores.toFixed(2)} cores`, hasPassed: code === 0 };
}
