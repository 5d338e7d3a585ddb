// Lets the programs of many tests share one process, because its start costs more than a small program.

import { join } from 'node:path';
import { programs } from './runs.ts';

/** A program whose arguments are the programs to run. It prints {@link separator} on a line of both streams before each. */
export const inTurn: string = join(programs, 'inTurn.cjs');
export const separator = '<next program>';

/** Returns the output of each program. @throws Error if the process has ended before the last one */
export function splitOutput({ stdout, stderr }, count: number): readonly { readonly stdout: string; readonly stderr: string }[] {
  const [outputs, errors] = [stdout, stderr].map((text) => text.split(`${separator}\n`).slice(1));
  if (outputs.length !== count) throw new Error(`expected ${count} programs, but the process ended in number ${outputs.length}: ${stderr}`);
  return outputs.map((output, at) => ({ stdout: output, stderr: errors[at] }));
}

/** Calls `create` on first use, so that a test that is run alone pays only for what it needs. */
export function lazily<Value>(create: () => Value): () => Value {
  let created: readonly [Value] | undefined;
  return () => {
    created ??= [create()];
    return created[0];
  };
}
