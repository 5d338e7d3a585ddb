// The menus, links and walkthroughs through which VS Code offers the commands.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { settingsOfHost } from '../../support/hostTests/bundleHostTests.ts';
import { configure, resetWindow, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { addStoredRun, storedFolder } from '../../support/vscode/stored.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
  cpSync(join(storedFolder, 'words.ctrace'), join(workspace, 'one.ctrace'));
  return configure(workbench, settingsOfHost);
});

it('the Explorer offers to run programs and scripts, and to export traces', async () => {
  const itemsOf = async (name: string) => workbench.listMenuItems(await workbench.findInExplorer(name));
  expect(await itemsOf('slow.ts')).toContain('Run Current File with Timeline');
  expect((await itemsOf('one.ctrace')).filter((item) => /Export…|with Timeline/.test(item))).toEqual(['Export…']);
  expect(await itemsOf('package.json')).toContain('Run npm Script with Timeline…');
});

it('Run with Timeline and Find a Failure are in the menus of a test that another extension lists', async () => {
  const { page } = workbench;
  writeFileSync(join(workspace, 'listed.test.cjs'), "test('passes', () => {});\n");
  await workbench.open('listed.test.cjs');
  await workbench.execute('test.addTestItem', 'workbench.view.testing.focus');
  for (const target of [page.locator('.testing-run-glyph'), page.locator('.test-explorer .monaco-list-row', { hasText: 'listed test' })])
    await expect.poll(() => workbench.listMenuItems(target)).toEqual(expect.arrayContaining(['Run with Timeline', 'Find a Failure']));
});

it('the link of a problem runs its command', async () => {
  await resetWindow(workbench);
  addStoredRun(workspace, 'wrong');
  await workbench.execute('traceConcurrency.showFindings');
  await workbench.page.locator('.markers-panel .monaco-list-row', { hasText: 'hang never settled' }).getByText('Show in Timeline').click();
  await workbench.timeline('.shown-finding[aria-current=true]:has-text("hang never settled")');
});

it('a walkthrough offers each lab with its picture', async () => {
  const { page } = workbench;
  await resetWindow(workbench);
  await workbench.begin('welcome.showAllWalkthroughs');
  await page.locator('.quick-input-widget .monaco-list-row:visible', { hasText: 'Distributed Systems Lab' }).click();
  const picture = page.locator('.getting-started-media img');
  await waitFor(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth > 0), 'the picture of the lab');
  await page.locator('.getting-started-step.expanded .monaco-button', { hasText: 'Create the Lab' }).click();
  await page.locator('.quick-input-widget', { hasText: 'Select the folder for the new project: Lab: Threads' }).waitFor();
});
