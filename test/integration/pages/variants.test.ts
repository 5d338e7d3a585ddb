// Variants of the tests in test/ui, each of which needs a page of its own.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { noIndexes } from '../../../webview/state/viewState.ts';
import { record } from '../../e2e/support/record.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { runOfWorkers } from '../../support/generatedRuns.ts';
import { createUiFixture, type UiFixture } from '../../ui/support/openPage.ts';
import { openRunPage, sampleRun } from '../../ui/support/openRunPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

it('going to a time of a long run that is not loaded loads it', async () => {
  const page = await openRunPage(fixture, runOfWorkers(6), { maxRecords: 25 });
  expect(await page.locator('.notice').textContent()).toMatch(/^Only the part from 399 ns to 600 ns of this long run is loaded/);
  for (const key of ['w', 'w', 'w', 'Shift+A', 'Shift+A']) await page.keyboard.press(key);
  await page.locator('.notice', { hasText: 'from 0 s to 199 ns' }).waitFor();
});

it('a program that the user has stopped has neither failed nor succeeded', async () => {
  const run = runOfWorkers(1);
  const page = await openRunPage(fixture, { ...run, manifest: { ...run.manifest, ended: { atNs: 100, code: null, signal: 'SIGINT' } } });
  expect(await page.locator('.status .icon-stop + .outcome:not(.failed)').textContent()).toBe('stopped by SIGINT');
});

it('a run with code that was not instrumented has no tick, and says which code and why', async () => {
  const file = join(fixture.folder, 'evaluates.cjs');
  writeFileSync(file, `require('vm').runInThisContext('(async () => {})()', __dirname + '/plugin.js');`);
  const opened = await fixture.openTrace((await record([file], { node: process.execPath })).trace);
  const lines = opened.page.getByRole('region', { name: 'Findings' }).locator('p');
  await expect
    .poll(() => lines.allTextContents())
    .toEqual([expect.stringMatching(/^Not instrumented: .*plugin\.js, because it runs through node:vm/)]);
  expect(await opened.page.getByRole('heading', { name: /^Incomplete/ }).textContent()).toMatch(/problems can be missing$/);
});

it('does not call an imported thread busy, because that is not known', async () => {
  const [slices, trace] = ['json', 'ctrace'].map((extension) => join(fixture.folder, `slices.${extension}`));
  writeFileSync(slices, JSON.stringify([{ name: 'build', ph: 'X', ts: 0, dur: 100, pid: 1, tid: 1 }]));
  await runCliHere(fixture.folder, 'import', slices, '-o', trace);
  const { page } = await fixture.openTrace(trace);
  const thread = page.locator('.labels [data-kind=thread]', { hasText: 'main thread' });
  expect([await thread.textContent(), await thread.getAttribute('title')].join()).not.toContain('running');
});

it('a restored tab keeps its filter, also if the run has been numbered again', async () => {
  const rowOptions = { ...defaultRowOptions, filter: 'fetchPage', hideUnmatched: true };
  const place = { window: { fromNs: 0, toNs: 1e9 }, scrollTop: 0, ...noIndexes, following: false, version: 2 };
  const savedView = { ...place, rowOptions, startedAt: sampleRun.manifest.startedAt, numbering: 'live' };
  const page = await openRunPage(fixture, sampleRun, { savedView });
  await page.getByRole('treeitem', { name: 'fetchPage' }).first().waitFor();
  expect(await page.getByRole('combobox').inputValue()).toBe('fetchPage');
  expect(await page.getByRole('treeitem', { name: 'watchForChanges' }).count()).toBe(0);
});
