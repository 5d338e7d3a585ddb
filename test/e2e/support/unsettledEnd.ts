// Compares how a program of test/programs/unsettled ends with and without the tracer.

import { join } from 'node:path';
import { expect } from 'vitest';
import { record } from './record.ts';
import { programs, run } from './runs.ts';

const folder = join(programs, 'unsettled');

export async function expectSameEnd(name: string, path: string, takesHeapSnapshot = false): Promise<void> {
  const untraced = await run(path, [name], { cwd: folder });
  const traced = await record([name], { node: path, cwd: folder, takesHeapSnapshot });
  const { stdout, stderr, code, signal } = traced;
  expect(withoutPids({ stdout, stderr, code, signal })).toEqual(withoutPids(untraced));
}

/** Replaces the process id in Node's warnings. */
function withoutPids<Value extends { readonly stderr: string }>(ending: Value): Value {
  return { ...ending, stderr: ending.stderr.replaceAll(/\(node:\d+\)/g, '(node:PID)') };
}
