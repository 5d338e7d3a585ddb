// The pictures of VS Code with the packaged extension, each in a new window on the sample programs.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDetails } from '../../test/support/openDetails.ts';
import { toggleBreakpoint } from '../../test/support/vscode/debugging.ts';
import { packExtension } from '../../test/support/vscode/packedExtension.ts';
import { continueToWrongTotal, reverseToLastWrite } from '../../test/support/vscode/shopRace.ts';
import { openWorkbench } from '../../test/support/vscode/workbench.ts';
import { ensureVscode } from '../installing/ensureVscode.mjs';
import { runCommandLine } from './recordings.mjs';
import { pressKeys, selectMatch, takeScreenshot } from './timelinePage.mjs';
import { saveFiles } from './tutorialPictures.mjs';
import { walkthroughSize } from './walkthroughPictures.mjs';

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

/** @param arrange - may resolve to the options of the screenshot */
async function inEditor(arrange, name = 'sample', create = (folder) => cpSync('media/sample', folder, { recursive: true })) {
  ensureVscode();
  const parent = mkdtempSync(join(tmpdir(), 'pictures-'));
  const folder = join(parent, name);
  create(folder);
  const workbench = await openWorkbench(folder, { extension: packExtension(), settings }, 'default');
  try {
    const options = await arrange(workbench, folder);
    await workbench.clearNotifications();
    return await takeScreenshot(workbench.page, options);
  } finally {
    await workbench.stop();
    rmSync(parent, { recursive: true, force: true });
  }
}

function scrollTo(workbench, line) {
  return workbench.evaluate(({ window, Range, TextEditorRevealType }, top) => {
    window.visibleTextEditors[0].revealRange(new Range(top, 0, top, 0), TextEditorRevealType.AtTop);
  }, line);
}

async function stopAtBreakpoint(workbench) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.open('shop.ts');
  await toggleBreakpoint(workbench, 13);
  await workbench.command('Debug Current File with Timeline');
  await workbench.timeline('.debug-bar li:first-child:has-text("reserve")');
}

async function findFailure(workbench, folder) {
  await workbench.page.setViewportSize(largeWindow);
  cpSync('test/programs/flakyBank', join(folder, 'bank'), { recursive: true });
  await workbench.open('bank.test.js');
  await workbench.command('Trace Concurrency: Find a Failure');
  await workbench.timeline('.passing-order');
}

/** The side bar and the start of the source. */
async function showTwoEvents(workbench, folder) {
  await findFailure(workbench, folder);
  const { x, y } = await workbench.page.locator('.part.sidebar').boundingBox();
  return { clip: { x, y, ...walkthroughSize } };
}

/** As the tutorial says. The client is repeated until the server listens. */
async function watchDeadlock(workbench, folder) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.command('View: Toggle Primary Side Bar Visibility');
  await workbench.open('server.mjs');
  await workbench.command('Trace Concurrency: Run Current File');
  await workbench.timeline();
  while (!execFileSync(process.execPath, ['client.mjs'], { cwd: folder, encoding: 'utf8' }).includes('TimeoutError'));
  await pressKeys(await workbench.timeline('.shown-finding'), 'n');
  await scrollTo(workbench, 18);
}

async function askAboutTotal(workbench) {
  await workbench.page.setViewportSize(largeWindow);
  await workbench.open('orders.ts');
  await workbench.execute('workbench.action.closeSidebar', 'workbench.action.newGroupRight');
  await workbench.open('shop.ctrace');
  const timeline = await workbench.timeline('.status .outcome');
  await openDetails(timeline);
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
  await workbench.timeline(':is(.details-summary, [data-page=selection] .headline):visible:has-text("placeOrder")');
}

async function runSmallProgram(workbench) {
  await workbench.page.setViewportSize({ width: 1440, height: 900 });
  await workbench.open('kitchen.mjs');
  await workbench.execute('workbench.action.closeSidebar');
  await workbench.command('Trace Concurrency: Run Current File');
  const timeline = await workbench.timeline('.swim-lanes .status .outcome');
  if (await timeline.getByRole('button', { name: 'Axis: steps' }).isVisible()) await pressKeys(timeline, 'Shift+R');
  await scrollTo(workbench, 12);
}

async function stepThroughSample(workbench) {
  await workbench.page.setViewportSize({ width: 1440, height: 900 });
  await workbench.open('order.ts');
  await workbench.execute('workbench.action.closeSidebar');
  await workbench.command('Trace Concurrency: Run Current File');
  const timeline = await workbench.timeline('.axis-choice:visible:has-text("steps")');
  await pressKeys(timeline, 'v', ...Array(5).fill('ArrowRight'));
}

export const editorPictures = {
  'docs/start/steps': () => inEditor(stepThroughSample),
  'docs/guides/swim-lanes': () =>
    inEditor(runSmallProgram, 'kitchen', (folder) => cpSync('test/fixtures/kitchen.mjs', join(folder, 'kitchen.mjs'))),
  'docs/guides/why': () => inEditor(askAboutTotal, 'shop', recordShop),
  'docs/tutorials/deadlock-editor': () => inEditor(watchDeadlock, 'warehouse', (folder) => saveFiles('fix-a-server', folder)),
  'docs/tutorials/step-back': () => inEditor(stepBackToRace, 'shop', recordShop),
  'docs/guides/explore': () => inEditor(findFailure),
  'docs/guides/debugging': () => inEditor(stopAtBreakpoint),
  'media/walkthrough-flaky': () => inEditor(showTwoEvents),
};
