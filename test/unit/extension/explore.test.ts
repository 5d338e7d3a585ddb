// The parts of Find a Failure that need no editor: where lenses go, the result page, and what a committed schedule reveals.

import { describe, expect, it } from 'vitest';
import { portableSchedule } from '../../../src/extension/explore/portableSchedule.ts';
import { findTestLines } from '../../../src/extension/tests/findTestLines.ts';
import type { ExplorationReport, ExplorationVerdict } from '../../../src/model/schedule/report.ts';
import type { ScheduleFile } from '../../../src/model/schedule/scheduleFile.ts';
import { scheduleSearchReport } from '../../../src/report/scheduleSearch.ts';
import { renderResult } from '../../support/resultPage.ts';

it('finds the lines of tests, and which of them wait for something', () => {
  const source = `it('adds', () => {});
  test.only(
    'loads', () => load().then(check));
/a/.test('a');
test(value);
it.each([1])('saves %i', async () => {});`;
  expect(findTestLines(source)).toEqual([
    { line: 0, isAsync: false },
    { line: 1, isAsync: true },
    { line: 5, isAsync: true },
  ]);
});

describe('the result page', () => {
  const pageOf = (outcome: ExplorationVerdict, isCanceled = false, doubts: ExplorationReport['doubts'] = []): string =>
    renderResult(
      scheduleSearchReport({ ...outcome, version: 1, runs: 100, orders: 7, durationMs: 2000, isCanceled, doubts, file: null, servers: [] }),
    );

  it('has the verdict first, then the actions, then one line for each outcome', () => {
    const outcomes = ['one', 'two'].map((text) => ({ text, kind: 'outcome' as const }));
    const page = renderResult([[{ text: 'verdict' }], outcomes], { actions: [{ label: 'action', follow() {} }] });
    expect(page).toMatch(/>verdict<.*>action<.*<li>one<\/li><li>two<\/li>/s);
  });

  it('does not let a name, an error or output become a link', () => {
    const text = '<a href="command:traceConcurrency.followResultLink">';
    const lines = [{ text }, { text, kind: 'error' }, { text, kind: 'outcome' }] as const;
    expect(renderResult([lines], { output: text })).not.toMatch(/<(a|b)\b/);
  });

  it('shows success only if the search was complete and no run failed', () => {
    const passed = { kind: 'noFailure', unconfirmed: 0, error: null } as const;
    const pages = [pageOf(passed), pageOf(passed, true), pageOf({ ...passed, unconfirmed: 2, error: 'EADDRINUSE' })];
    expect(pages.map((page) => page.includes('class="good"'))).toEqual([true, false, false]);
    expect(pageOf(passed, false, [{ english: 'A doubt.', values: [] }])).not.toContain('class="good"');
  });
});

it.each([
  ['/home/ann lee', "ENOENT: open '/home/ann lee/notes.txt' in /home/ann lee/shop/data, file:///tmp/ann/a.js"],
  ['C:\\Users\\ann', "ENOENT: open 'C:\\Users\\ann\\notes.txt' in D:\\ann\\a.js"],
])('removes the name of the user from a schedule in %s', (home, error) => {
  const at = (file: string) => ({ file: `${home.replaceAll('\\', '/')}/${file}`, line: 1, column: 1 });
  const sites = { a: { api: 'stat', call: at('node_modules/store/index.js'), userCode: at('shared.js'), isBackground: false } };
  const threads = [{ name: 'a-1', epochMs: 0, sites, steps: [], delays: {} }];
  const file = { cwd: `${home}/shop`, command: [`${home}/shop/a.js`], failure: { error, signature: '' }, threads };
  const text = JSON.stringify(portableSchedule(file as unknown as ScheduleFile, ['node', './a.js'], home));
  expect(text).not.toMatch(/ann|lee/);
  expect(text).toMatch(/notes\.txt.*\.\/node_modules\/store\/index\.js/);
});
