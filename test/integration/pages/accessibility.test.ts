// The checks of axe-core on both views, in each theme.

import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { createUiFixture, smallTrace, type UiFixture, waitForPaint } from '../../ui/support/openPage.ts';

let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.openSample());
  // The content security policy of the page would refuse a script element.
  await page.evaluate(axe.source);
});
afterAll(() => fixture.stop());

/** Returns the critical and serious violations. A theme changes only colors, so all rules run in the first one, and those for colors in each. */
async function findViolations(selector = 'html'): Promise<readonly string[]> {
  const found: string[] = [];
  for (const [at, theme] of ['light', 'dark', 'contrast-light', 'contrast-dark'].entries()) {
    await page.emulateMedia({
      colorScheme: theme.endsWith('light') ? 'light' : 'dark',
      contrast: theme.startsWith('contrast') ? 'more' : 'no-preference',
    });
    await page.waitForSelector(`html[data-theme=${theme}]`);
    await waitForPaint(page);
    const options = { resultTypes: ['violations'], preload: false, ...(at > 0 && { runOnly: ['color-contrast', 'link-in-text-block'] }) };
    const violations = await page.evaluate<axe.Result[]>(
      `axe.run('${selector}', ${JSON.stringify(options)}).then(({ violations }) => violations)`,
    );
    for (const { id, nodes } of violations.filter(({ impact }) => impact === 'critical' || impact === 'serious'))
      found.push(...nodes.map(({ target, failureSummary }) => `${theme}: ${id} at ${target}: ${failureSummary}`));
  }
  return found;
}

it('axe-core finds nothing serious in the timeline with the tabs of the run', async () => {
  await page.locator('.findings').waitFor();
  expect(await findViolations()).toEqual([]);
  await page.getByRole('tab', { name: 'Time' }).click();
  await page.getByRole('heading', { name: 'Where the time went' }).waitFor();
  expect(await findViolations()).toEqual([]);
});

it('axe-core finds nothing serious in the timeline with a selection', async () => {
  await page.keyboard.press('n');
  await page.locator('[data-page=selection]:visible', { hasText: 'What it led to' }).waitFor();
  expect(await findViolations()).toEqual([]);
});

it('axe-core finds nothing serious in the table, with the lanes and the context menu of a failed request', async () => {
  await page.keyboard.press('q');
  await page.getByRole('gridcell', { name: '503' }).first().click();
  await page.getByRole('button', { name: 'All lanes' }).waitFor();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menu').waitFor();
  expect(await findViolations('.stage, .context-menu')).toEqual([]);
  await page.keyboard.press('Escape');
});

it('axe-core finds nothing serious in the Messages view with a selection', async () => {
  await page.keyboard.press('t');
  // The selection of the timeline arrives later, and turns to the tab Selection.
  await page.locator('.cut-table').waitFor();
  await page.getByRole('tab', { name: 'Messages' }).click();
  await page.locator('.message-names').last().waitFor();
  expect(await findViolations('.messages .panel')).toEqual([]);
  await page.locator('.diagram').press('ArrowRight');
  await page.locator('.cut-table').waitFor();
  expect(await findViolations()).toEqual([]);
});

it('axe-core finds nothing serious in the swim-lanes, which stay when a finding is selected', async () => {
  ({ page } = await fixture.openTrace(smallTrace));
  await page.evaluate(axe.source);
  await page.locator('.findings').waitFor();
  await page.keyboard.press('n');
  await page.locator('.swim-lanes .current-finding').waitFor();
  expect(await findViolations('.swim-lanes .stage')).toEqual([]);
});

it('axe-core finds nothing serious in a wide and low view, with closed and with open details', async () => {
  ({ page } = await fixture.openSample({ viewport: { width: 1090, height: 440 } }));
  await page.evaluate(axe.source);
  await page.locator('.shown-finding .text').first().click();
  await page.locator('.shown-finding[aria-current]').waitFor();
  expect(await findViolations()).toEqual([]);
  await page.keyboard.press('v');
  await page.locator('.current-finding').waitFor();
  expect(await findViolations()).toEqual([]);
});

it('axe-core finds nothing serious in the lanes of tests, on which a failed run opens', async () => {
  ({ page } = await fixture.openTrace(storedPathOf('test-failed/example.ts'), { opensOnFinding: true }));
  await page.evaluate(axe.source);
  const lane = page.getByRole('treeitem', { name: /^adds an item failed/, selected: true });
  await lane.press('ArrowRight');
  await page.getByRole('treeitem', { expanded: true }).waitFor();
  expect(await findViolations('.activity-lanes .stage')).toEqual([]);
});
