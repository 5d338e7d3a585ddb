// The pictures of VS Code with the packaged extension, each in a new window on the sample programs.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toggleBreakpoint } from '../../test/support/vscode/debugging.ts';
import { packExtension } from '../../test/support/vscode/packedExtension.ts';
import { continueToWrongTotal, reverseToLastWrite } from '../../test/support/vscode/shopRace.ts';
import { openWorkbench } from '../../test/support/vscode/workbench.ts';
import { ensureVscode } from '../ensureVscode.mjs';
import { runCommandLine } from './recordings.mjs';
import { pressKeys, selectMatch, takeScreenshot } from './timelinePage.mjs';
import { saveFiles } from './tutorialPictures.mjs';

const settings = {
  'workbench.colorTheme': 'Dark Modern',
  'debug.internalConsoleOptions': 'neverOpen',
  'debug.toolBarLocation': 'commandCenter',
  'editor.minimap.enabled': false,
  'editor.fontSize': 13,
  'breadcrumbs.enabled': false,
  'traceConcurrency.codeLens': false,
};

const largeWindow = { width: 1640, height: 920 };

async function inEditor(arrange, name = 'sample', create = (folder) => cpSync('media/sample', folder, { recursive: true })) {
  ensureVscode();
  const parent = mkdtempSync(join(tmpdir(), 'pictures-'));
  const folder = join(parent, name);
  create(folder);
  const workbench = await openWorkbench(folder, { extension: packExtension(), settings }, 'default');
  try {
    await arrange(workbench, folder);
    await workbench.clearNotifications();
    return await takeScreenshot(workbench.page);
  } finally {
    await workbench.stop();
    rmSync(parent, { recursive: true, force: true });
  }
}

async function stopAtBreakpoint(workbench) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.open('shop.ts');
  await toggleBreakpoint(workbench, 13);
  await workbench.command('Debug Current File with Timeline');
  const timeline = await workbench.timeline('[data-page=selection] .headline:has-text("reserve")');
  await pressKeys(timeline, 'e');
}

async function runProgram(workbench) {
  await workbench.command('View: Toggle Primary Side Bar Visibility');
  await workbench.open('crawler.ts');
  await workbench.command('Trace Concurrency: Run Current File');
  await workbench.timeline('.status .outcome');
}

async function openEarlierRun(workbench, folder) {
  for (const program of ['crawler.ts', 'shop.ts', 'crawler.ts']) runCommandLine(folder, 'run', '--quiet', program);
  await (await workbench.runs()).filter({ hasText: 'crawler.ts' }).first().click();
  await workbench.timeline('.findings >> nth=0');
}

async function makeTestFail(workbench, folder) {
  await workbench.page.setViewportSize(largeWindow);
  cpSync('test/programs/flakyBank', join(folder, 'bank'), { recursive: true });
  await workbench.open('bank.test.js');
  await workbench.command('Trace Concurrency: Make This File Fail');
  await workbench.timeline('.note-flags:has-text("Second: writeFile")');
}

/** As the tutorial says. The client is repeated until the server listens. */
async function watchDeadlock(workbench, folder) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.command('View: Toggle Primary Side Bar Visibility');
  await workbench.open('server.mjs');
  await workbench.command('Trace Concurrency: Run Current File');
  await workbench.timeline();
  while (!execFileSync(process.execPath, ['client.mjs'], { cwd: folder, encoding: 'utf8' }).includes('TimeoutError'));
  await pressKeys(await workbench.timeline('.findings >> nth=0'), 'n');
}

async function askAboutTotal(workbench) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.open('orders.ts');
  await workbench.execute('workbench.action.closeSidebar', 'workbench.action.newGroupRight');
  await workbench.open('shop.ctrace');
  const timeline = await workbench.timeline('.symptoms');
  await selectMatch(timeline, 'placeOrder "id: 12"', 0);
  await timeline.getByRole('button', { name: 'return 1500' }).click();
  await timeline.locator('.origins').waitFor();
}

function recordShop(folder) {
  saveFiles('step-back-to-a-race', folder);
  runCommandLine(folder, 'run', '--quiet', '--variables', '--out', 'shop.ctrace', 'main.ts');
}

async function stepBackToRace(workbench, folder) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.chooseFromMenu(await workbench.findInExplorer('shop.ctrace'), 'Debug This Recording');
  await continueToWrongTotal(workbench, join(folder, 'orders.ts'));
  await reverseToLastWrite(workbench);
  await workbench.timeline('[data-page=selection] .headline:has-text("placeOrder")');
}

export const editorPictures = {
  'docs/reference/why': () => inEditor(askAboutTotal, 'shop', recordShop),
  'docs/tutorials/deadlock-editor': () => inEditor(watchDeadlock, 'warehouse', (folder) => saveFiles('fix-a-server', folder)),
  'docs/tutorials/step-back': () => inEditor(stepBackToRace, 'shop', recordShop),
  'docs/how-to/explore': () => inEditor(makeTestFail),
  'docs/how-to/debugging': () => inEditor(stopAtBreakpoint),
  'media/walkthrough-run': () => inEditor(runProgram),
  'media/walkthrough-runs': () => inEditor(openEarlierRun),
};
