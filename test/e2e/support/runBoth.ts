// Runs a program with and without the tracer, and compares how it ends.

import { expect } from 'vitest';
import { record } from './record.ts';
import { type Ending, programs, run, type TracedEnding } from './runs.ts';

interface Pair {
  readonly untraced: Ending;
  readonly traced: TracedEnding;
}

export async function runBoth(node: string, programArguments: readonly string[], tracerOptions: readonly string[] = []): Promise<Pair> {
  const options = { cwd: programs };
  return {
    untraced: await run(node, programArguments, options),
    traced: await record([...tracerOptions, '--', node, ...programArguments], { node, ...options }),
  };
}

export function expectUnchanged({ untraced, traced: { trace: _trace, ...ending } }: Pair): void {
  const comparable = (text: Ending): Ending => ({ ...text, stderr: text.stderr.replaceAll(/\(node:\d+\)/g, '(node:PID)') });
  expect(comparable(ending)).toEqual(comparable(untraced));
  expect(untraced.code).toBe(0);
}
