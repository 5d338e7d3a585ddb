// The timeline shows an error at the call that threw it, and what its rejection led to.

import { beforeAll, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { itemKey, rowKey } from '../../../src/layout/rows/rowKey.ts';
import { outcomeCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { numberFindings } from '../../../src/viewmodel/run/numberFindings.ts';
import { allTime } from '../../../src/viewmodel/statistics/laneTimes.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record } from '../support/record.ts';

let trace: Trace;
beforeAll(async () => {
  ({ trace } = loadTrace((await record(['failures.mjs'], { node: process.execPath })).trace));
});

function findingOf(error: string) {
  const { findings } = numberFindings(trace, collectFindings(trace), allTime);
  return findings.find(({ message }) => translateText(message).endsWith(`Error: ${error}`))!;
}

it.each([
  ['member', 'part'],
  ['finally', 'guarded'],
  ['helper', 'checked'],
])('the flag of the error "%s" is on the row of %s', (error, name) => {
  const lane = trace.lanes.findIndex((each) => each.name === name);
  const call = itemKey({
    kind: 'task',
    index: trace.tasks.lane.findLastIndex((each, task) => each === lane && trace.tasks.outcome[task] === outcomeCode.rejected),
  });
  expect(findingOf(error).flag.rowKeys.slice(0, 2)).toEqual([call, rowKey('own', lane)]);
});

it('the flag of an error in a callback is at the error, not where the callback was scheduled', () => {
  const { flag, evidence } = findingOf('callback');
  expect(flag.fromNs).toBe(trace.events.timeNs.at(evidence.find(({ kind }) => kind === 'event')!.index));
});

it('a rejection leads to the function that awaited it', async () => {
  const causes = await sourceOfTrace(trace).causes(findingOf('helper').evidence[0]!);
  expect(causes?.effect.steps.map(({ text }) => text)).toEqual(['outer resumed']);
});
