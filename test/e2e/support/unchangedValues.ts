// Compares test/programs/values/unchanged.cjs with and without `--variables`.

import { join } from 'node:path';
import { expect } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from './record.ts';
import { programs, run } from './runs.ts';

/** One in `share` of its cases becomes hot. */
export async function expectUnchangedValues(path: string, share: number): Promise<void> {
  const options = { cwd: join(programs, 'values'), node: process.execPath };
  const command = ['--expose-gc', 'unchanged.cjs', String(share)];
  const alone = await run(path, command, options);
  const { trace, ...traced } = await record(['--variables', '--', path, ...command], options);
  expect(alone.stdout).toContain('[ undefined, undefined ]');
  expect(traced).toEqual(alone);
  const { header, values } = loadTrace(trace).trace;
  // Hot code that throws exceeds the budget for errors.
  expect(header.gaps.filter((gap) => !gap.startsWith('Some errors were not recorded'))).toEqual([]);
  expect(values.previews).toContain('Proxy');
}
