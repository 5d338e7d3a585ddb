// Records a program whose stack overflows at every position inside the tracer.

import { expect } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { outcomes } from '../../../src/model/vocabulary.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from './record.ts';

export async function expectRecordingAfterOverflows(level: string, writeMode: string): Promise<void> {
  const args = ['--level', level, '--write-mode', writeMode, '--', process.execPath, '--stack-size=200', 'overflow.mjs'];
  const ending = await record(args, { node: process.execPath });
  expect(ending).toMatchObject({ stdout: `${'RangeError\n'.repeat(7)}done\n`, code: 0 });
  const { trace } = loadTrace(ending.trace);
  expect(trace.header.gaps.filter((gap) => !gap.includes('--level full') && !gap.startsWith('Some errors were not recorded'))).toEqual([
    expect.stringMatching(/\d+ records .* were lost because .* a stack overflow/),
  ]);
  expect(checkTrace(trace)).toEqual([]);
  const { tasks, strings } = trace;
  const survivors = Array.from({ length: tasks.count }, (_, task) => task).filter((task) => strings[tasks.name[task]] === 'survivor');
  expect(survivors.map((task) => outcomes[tasks.outcome[task]])).toEqual(Array(14).fill('fulfilled'));
}
