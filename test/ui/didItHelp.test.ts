// The table of operations in the dialog Compare Traces of an exported page.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { library } from '../support/libraryRuns.ts';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';
import { openRunPage } from './support/openRunPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

it('takes the earlier run for A, also if it is the chosen file, and keeps the differences of order one click further', async () => {
  const page = await openRunPage(fixture, readRecordedRun(await library({ IS_PARALLEL: '1' })));
  await chooseFromMenu(page, 'Compare traces…');
  await page.locator('[type=file]').setInputFiles(await library());
  await page.getByRole('heading', { name: /^GET \/books is [\d.]+ times as fast/ }).waitFor();
  expect(await page.locator('.operations tbody tr').first().innerText()).toMatch(
    /^GET \/books\s+10 → 10\s.*−\d+%.*lookUp.*library\.mjs:\d+/s,
  );

  const link = page.locator('.comparison li').getByRole('button', { name: /^B: / }).first();
  expect(await link.isVisible()).toBe(false);
  await page.getByText(/differences? of order/).click();
  await link.click();
  await page.locator('.comparison').waitFor({ state: 'detached' });
});
