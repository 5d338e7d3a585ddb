// Measures the CPU time and the peak memory of a Node.js process, as it reports them itself.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { withCompileCache } from '../support/compileCache.ts';
import { workloads } from './soak.ts';

export interface Usage {
  /** Includes the threads of the garbage collector. */
  readonly seconds: number;
  readonly mb: number;
}

/** `args`: those of Node.js. Returns the signal or the error output if the process was killed or has crashed. */
export function usageOf(args: readonly string[], timeoutSeconds: number): (Usage & { readonly code: number | null }) | string {
  const { output, stderr, signal, status } = spawnSync(process.execPath, ['--require', join(workloads, 'printUsage.cjs'), ...args], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    env: withCompileCache,
    encoding: 'utf8',
    timeout: timeoutSeconds * 1000,
    killSignal: 'SIGKILL',
  });
  if (signal !== null || /^\s+at /m.test(stderr)) return signal ?? stderr;
  return { ...(JSON.parse(output[3]!) as Usage), code: status };
}
