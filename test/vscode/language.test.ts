// Translations in VS Code: commands, views and the timeline use the display language.

import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { packExtension } from '../support/vscode/packedExtension.ts';
import { selectWithKeys } from '../support/vscode/selectWithKeys.ts';
import { root } from '../support/vscode/server.ts';
import { timeoutMs } from '../support/vscode/waitFor.ts';
import { openWorkbench, type Workbench } from '../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 4 * timeoutMs, hookTimeout: timeoutMs });

describe('display language', () => {
  const folder = mkdtempSync(join(tmpdir(), 'vscode-language-'));
  let workbench: Workbench | undefined;

  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') await workbench?.recordFailure(task.name);
    await workbench?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  // One language is enough here: texts.test.ts and test/ui/languages.test.ts check all of them.
  it('commands, the Runs view and the timeline are translated', async () => {
    cpSync(join(root, 'test/fixtures/workspace'), folder, { recursive: true });
    workbench = await openWorkbench(folder, { extension: packExtension(), language: 'pt-br' });
    await workbench.runs();
    await workbench.page.locator('.sidebar', { hasText: 'Ainda não há execuções' }).waitFor();
    await workbench.open('two words.ts');
    await workbench.command('Trace Concurrency: Executar o arquivo atual');
    const timeline = await workbench.timeline();
    await timeline.locator('.status .recording').waitFor({ state: 'hidden' });
    await timeline.locator('summary:visible', { hasText: 'Estatísticas' }).waitFor();
    const detail = await selectWithKeys(timeline, 'greet');
    expect(await detail.innerText()).toMatch(/propriedades/i);
    expect(await detail.innerText()).toMatch(/executou|esperou/);
    await workbench.takeScreenshot('language');
  });
});
