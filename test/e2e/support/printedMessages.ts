// Compares the messages in a trace with those that a program of test/programs/transports prints.

import { expect } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { byPair, edgesOf, printedEdges } from './edges.ts';
import { record } from './record.ts';
import { exportLines, programs } from './runs.ts';

function argumentsOf(program: string): readonly string[] {
  const words = program.split(' ');
  return words[1]?.endsWith('.mjs') ? ['../inSequence.cjs', ...words] : words;
}

/** `program`: a file with its arguments, or several files for one process. */
export async function expectPrintedMessages(program: string, level: string, path: string): Promise<void> {
  const options = { node: path, cwd: `${programs}/transports` };
  const traced = await record(['--level', level, ...argumentsOf(program)], options);
  expect(traced.stderr).toBe('');
  const printed = printedEdges(traced.stdout);
  expect(printed.length).toBeGreaterThan(0);
  expect(byPair(edgesOf(exportLines(traced.trace)))).toEqual(byPair(printed));
  expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
}
