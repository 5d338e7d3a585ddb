// Make This Test Fail: from the code lens to the story, the timelines, the debugger and the proof of a fix.
// The results of the two long searches are stored.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { programs } from '../../e2e/support/runs.ts';
import { isThorough } from '../../support/thorough.ts';
import { closeEditors, configure, resetWindow, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { withStoredSearch } from '../../support/vscode/storedSearch.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 10 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
});

it('Make This Test Fail explains a race, shows both runs, replays the failure, and confirms the fix', async () => {
  const { page } = workbench;
  const folder = join(workspace, 'bank');
  cpSync(join(programs, 'flakyBank'), folder, { recursive: true });
  await configure(workbench, { 'traceConcurrency.explore.runs': 10 });
  await workbench.open('bank.test.js');
  const result = await withStoredSearch(workbench, 'race', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'Make This Test Fail' }).click();
    return workbench.timeline('text=It fails in this order');
  });
  expect(await result.locator('ol a').allInnerTexts()).toEqual([
    'readFile (bank.js:4) reads the file',
    'writeFile (bank.js:5) writes the file',
  ]);

  const notes = async (): Promise<readonly string[]> =>
    Promise.all((await workbench.timelines()).map((timeline) => timeline.locator('.note-flags').innerText()));
  const secondEvents = async (): Promise<unknown> => (await notes()).map((text) => /Second: \w+/.exec(text)?.[0]).sort();
  await expect.poll(secondEvents).toEqual(['Second: writeFile']);
  await expect.poll(() => page.locator('.view-line', { hasText: 'deposit' }).first().isVisible()).toBe(true);
  await workbench.takeScreenshot('explore-failure');
  await result.getByText('Compare with the Passing Run').click();
  await expect.poll(secondEvents).toEqual(['Second: readFile', 'Second: writeFile']);
  // The command is still changing the layout until it has listed the runs.
  await page.locator('.part.panel').getByText('B: race-failing').waitFor();
  await result.locator('ol a').last().click();
  await page.locator('.part.statusbar').getByText('Ln 5, Col').waitFor();

  await workbench.takeScreenshot('explore-comparison');
  await page.getByRole('button', { name: 'Close Comparison' }).click();
  await result.getByText('Replay Schedule', { exact: true }).click();
  await page.locator('.terminal-wrapper', { hasText: 'The same failure, in the same order' }).waitFor();
  await result.getByText('Write a Regression Test').click();
  const offer = await workbench.waitForNotification('bank.regression.schedule.json');
  expect(existsSync(join(folder, 'bank.regression.test.js'))).toBe(true);
  await workbench.takeScreenshot('explore-regression-test');
  if (isThorough) {
    await offer.getByRole('button', { name: 'Install' }).click();
    await workbench.waitForNotification('trace-concurrency was installed.');
    const { stdout } = spawnSync(process.execPath, ['--test', 'bank.regression.test.js'], { cwd: folder, encoding: 'utf8' });
    expect(stdout).toContain('The same failure, in the same order');
  } else await offer.getByRole('button', { name: 'Install' }).waitFor();

  await closeEditors(workbench);
  await result.getByText('Debug This Failure').click();
  await page.locator('.debug-call-stack .monaco-list-row', { hasText: 'deposit' }).first().waitFor();
  await workbench.timeline('.debug-bar li:first-child:has-text("deposit")');
  await page.locator('.statusbar-item:has(.codicon-record)').waitFor();
  await workbench.takeScreenshot('explore-debugging');
  await workbench.execute('workbench.debug.viewlet.action.removeAllBreakpoints');
  await waitFor(async () => {
    if (await page.locator('.repl').getByText('The same failure, in the same order').isVisible()) return true;
    await page.locator('.debug-toolbar').getByRole('button', { name: 'Continue' }).click({ timeout: 2000 });
    return false;
  }, 'the failure in the debug console');

  await closeEditors(workbench);
  const test = join(folder, 'bank.test.js');
  writeFileSync(test, readFileSync(test, 'utf8').replace('await setTimeout(20)', 'await first'));
  const fixed = await withStoredSearch(workbench, 'fixedRace', async () => {
    await workbench.command('Trace Concurrency: Search Again');
    return workbench.timeline('text=No failure in 10 schedules');
  });
  await fixed.getByText('Try 1,000 More').click();
  const progress = await workbench.waitForNotification(/tried \d+ of 1,000 schedules/);
  await workbench.takeScreenshot('explore-no-failure');
  await progress.getByRole('button', { name: 'Cancel' }).click();
  await workbench.timeline('text=The search was canceled');
  await page.getByRole('button', { name: 'Close Failure Search' }).click();
  await waitFor(async () => fixed.isDetached(), 'the view to close');
});

it('Make This Test Fail is in the menus of a test that another extension lists, and says if that test always fails', async () => {
  const { page } = workbench;
  await resetWindow(workbench);
  const tests =
    "const { test } = require('node:test');\ntest('passes', () => {});\ntest('throws', () => { throw new Error('broken'); });\n";
  writeFileSync(join(workspace, 'listed.test.cjs'), tests);
  await configure(workbench, { 'traceConcurrency.explore.runs': 3 });
  await workbench.open('listed.test.cjs');
  await page.locator('.view-line', { hasText: 'broken' }).click();
  await workbench.execute('test.addTestItem');
  await expect.poll(() => workbench.listMenuItems(page.locator('.testing-run-glyph'))).toContain('Make This Test Fail');
  await page.locator('.view-line', { hasText: 'passes' }).click();
  await workbench.execute('workbench.view.testing.focus');
  await workbench.chooseFromMenu(page.locator('.test-explorer .monaco-list-row', { hasText: 'listed test' }), 'Make This Test Fail');
  const result = await workbench.timeline('text=It failed every time');
  expect(await result.locator('body').innerText()).toMatch(/^throws\n.*Error: broken.*It also fails without the scheduler/s);
  await workbench.takeScreenshot('explore-always-fails');
  await page.getByRole('button', { name: 'Close Failure Search' }).click();
});
