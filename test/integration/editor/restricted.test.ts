// Restricted Mode: traces can be opened, but programs can't be run, and traces can't open files outside the workspace without confirmation.
// The window is in Portuguese, so that the translations need no VS Code of their own.

import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { selectWithKeys } from '../../support/vscode/selectWithKeys.ts';
import { installedFolderOf, root } from '../../support/vscode/server.ts';
import { useSharedWorkbench } from '../../support/vscode/sharedWorkbench.ts';
import { copyRelocated, newProjectPath, storedFolder, storedProject } from '../../support/vscode/stored.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const folder = newProjectPath();
const workspace = join(folder, 'workspace');
let workbench: Workbench;

useSharedWorkbench(async (shared) => {
  cpSync(join(root, 'test/fixtures/workspace'), workspace, { recursive: true });
  // A trace whose source locations are outside the workspace.
  cpSync(join(workspace, 'two words.ts'), join(folder, 'two words.ts'));
  copyRelocated(join(storedFolder, 'words.ctrace'), join(workspace, 'given.ctrace'), storedProject, folder);
  // An untrusted workspace must not choose the executable.
  mkdirSync(join(workspace, '.vscode'));
  writeFileSync(join(workspace, '.vscode', 'settings.json'), JSON.stringify({ 'traceConcurrency.node': '/bin/false' }));
  const settings = { 'security.workspace.trust.startupPrompt': 'never', 'security.workspace.trust.untrustedFiles': 'open' };
  workbench = await openWorkbench(workspace, {
    extension: installedFolderOf(shared.server),
    trust: true,
    language: 'pt-br',
    settings,
  });
});
afterAll(async () => {
  await workbench?.stop();
  rmSync(folder, { recursive: true, force: true });
});

describe('Restricted Mode', () => {
  it('opens a trace', async () => {
    await workbench.page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor();
    await workbench.open('given.ctrace');
    const timeline = await workbench.timeline();
    await timeline.locator('.labels .row', { hasText: 'greet' }).waitFor();
  });

  it('asks for confirmation before a source location outside the workspace is opened', async () => {
    const timeline = await workbench.timeline();
    await waitFor(async () => {
      await timeline.locator('.timeline').press('ArrowDown');
      return /two words\.ts:\d/.test(await timeline.locator('[data-page=selection]').innerText());
    }, 'details with a source location');
    await timeline
      .locator('[data-page=selection] .link', { hasText: /two words\.ts:\d/ })
      .first()
      .click();
    const dialog = workbench.page.locator('.monaco-dialog-box');
    await dialog.waitFor();
    expect(await dialog.innerText()).toContain('fora deste espaço de trabalho');
    await workbench.takeScreenshot('outside');
    await workbench.page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'hidden' });
    expect(await workbench.page.locator('.tab', { hasText: 'two words.ts' }).count()).toBe(0);
  });

  // One language is enough here: texts.test.ts and test/ui/languages.test.ts check all of them.
  it('the Runs view and the timeline use the display language', async () => {
    const timeline = await workbench.timeline();
    await timeline.locator('summary', { hasText: 'Estatísticas' }).first().waitFor({ state: 'attached' });
    const detail = await selectWithKeys(timeline, 'greet');
    await expect.poll(() => detail.innerText()).toMatch(/propriedades/i);
    await expect.poll(() => detail.innerText()).toMatch(/executou|esperou/);
    await workbench.runs();
    await workbench.page.locator('.sidebar', { hasText: 'Abrir rastro' }).waitFor();
    await workbench.takeScreenshot('language');
  });

  it('hides the commands that run programs', async () => {
    await workbench.open('slow.ts');
    await workbench.page.keyboard.press('F1');
    await workbench.page.locator('.quick-input-widget input[type="text"]').fill('>Trace Concurrency: ');
    const rows = workbench.page.locator('.quick-input-list .monaco-list-row');
    await rows.filter({ hasText: 'Trace Concurrency: Abrir rastro' }).waitFor();
    expect((await rows.allInnerTexts()).filter((text) => /Trace Concurrency: (Executar|Run)/.test(text))).toEqual([]);
    await workbench.page.keyboard.press('Escape');
    expect(existsSync(join(workspace, '.trace-concurrency'))).toBe(false);
  });
});
