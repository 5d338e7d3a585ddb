// Wakers: compares the waker of each await in a real program with a list of expected names.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { replay } from '../../../src/replay/replay.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { wakersAtLine } from '../../support/wakerToText.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';
import { expectedWakers } from './expectedWakers.ts';

const file = join(programs, 'wakers.ts');
const lines = readFileSync(file, 'utf8').split('\n');
const lineOf = (lineText: string): number => lines.findIndex((line) => line.includes(lineText)) + 1;

describe.each(nodes)('wakers under Node $version', ({ path }) => {
  it('each await has the expected waker', async () => {
    const { trace: traceFile, code, stderr } = await record([file], { node: path });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const run = readRun(readFileSync(traceFile));
    const trace = replay(run.manifest, run.threads);
    const found = expectedWakers.map(([lineText]) => [lineText, wakersAtLine(trace, lineOf(lineText))] as const);
    const expected = expectedWakers.map(([lineText, expectedNames], index) => {
      const wakers = found[index][1];
      return [lineText, expectedNames.map((name, at) => (name.split('|').includes(wakers[at]) ? wakers[at] : name))];
    });
    expect(found).toEqual(expected);
    expect(checkTrace(trace)).toEqual([]);
  });
});
