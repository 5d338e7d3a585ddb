// One scenario in each style of coroutines gets the same lanes and findings.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { rowsOfSmallRun } from '../../../src/viewmodel/swimLanes/swimLaneRows.ts';
import { record } from '../../e2e/support/record.ts';
import { untimedFindings } from '../../support/anySpeed.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

const cwd = join(import.meta.dirname, '../../packages/libraries/programs/styles');

describe.each([
  ['await', 'deadlock', 'exited-early'],
  ['scheduler', 'deadlock', 'never-settled'],
  ['effect', 'deadlock', 'exited-early'],
  ['effect3', 'deadlock', 'never-settled'],
  ['effection', 'deadlock', 'exited-early'],
  ['saga', 'exited-early', 'exited-early'],
])('%s', (style, ofDeadlock, ofHang) => {
  it.each([
    ['ok', []],
    ['deadlock', [ofDeadlock]],
    ['hang', [ofHang]],
  ])('%s', async (mode, rules) => {
    const { trace } = loadTrace((await record(['--level', 'full', `${style}.mjs`, mode], { cwd, node: process.execPath })).trace);
    const lines = readFileSync(join(cwd, `${style}.mjs`), 'utf8').split('\n');
    const line = lines.findIndex((text) => text.endsWith(`// ${mode}`)) + 1;
    expect(untimedFindings(trace).map(({ rule, location }) => [rule, location.line])).toEqual(rules.map((rule) => [rule, line]));
    const labels = rowsOfSmallRun(new TraceIndex(trace)).rows.map(({ label }) => label);
    expect(labels.filter((label) => label?.startsWith('diner'))).toEqual(['diner #1', 'diner #2']);
    expect(checkTrace(trace)).toEqual([]);
  });
});
