// What a report says about two uses of one file at the same time.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it('a read that overlaps a write is no finding, but the report names it', () => {
  const { findings, overlap } = createCheckReport(storedTrace('overlapping-writes/quiet.ts'), null);
  expect([findings, overlap?.place?.line]).toEqual([[], 7]);
  expect(overlap?.message).toBe('state.json was read while another call had it open to write.');
});

it('the history of a file says which calls have overlapped', () => {
  const [{ title, steps }] = reportHistory(storedTrace('overlapping-writes/example.ts'), 'example.ts:7').things;
  expect([title, ...steps.map(({ message }) => message)]).toEqual([
    'The file settings.json',
    'opened to replace its content, in put',
    'opened to replace its content, in put, while another call had it open',
    'a write has finished',
    'a write has finished',
  ]);
});
