// Takes the picture of docs/debugging.md: stops the sample program at a breakpoint in VS Code, with the timeline beside it.

import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toggleBreakpoint } from '../test/support/vscode/debugging.ts';
import { packExtension } from '../test/support/vscode/packedExtension.ts';
import { ensureChromium } from './ensureChromium.mjs';
import { ensureVscode } from './ensureVscode.mjs';

const settings = {
  'workbench.colorTheme': 'Dark Modern',
  'workbench.activityBar.location': 'hidden',
  'debug.internalConsoleOptions': 'neverOpen',
  'debug.toolBarLocation': 'commandCenter',
  'editor.minimap.enabled': false,
  'editor.fontSize': 13,
  'breadcrumbs.enabled': false,
  'traceConcurrency.codeLens': false,
};

ensureVscode();
// The module that starts the browser reads this variable when it is loaded.
process.env.CHROMIUM_PATH = ensureChromium();
const { openWorkbench } = await import('../test/support/vscode/workbench.ts');
const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-pictures-'));
mkdirSync(join(folder, 'shop'));
copyFileSync('media/sample/shop.ts', join(folder, 'shop/shop.ts'));
const workbench = await openWorkbench(join(folder, 'shop'), { extension: packExtension(), settings }, 'default');
try {
  const { page } = workbench;
  await page.setViewportSize({ width: 1640, height: 920 });
  await workbench.open('shop.ts');
  await toggleBreakpoint(workbench, 13);
  await workbench.command('Debug Current File with Timeline');
  await workbench.timeline('.headline:has-text("reserve")');
  await workbench.command('Decrease Editor Width');
  await workbench.command('Decrease Editor Width');
  await page.mouse.move(0, 0);
  await page.waitForTimeout(3000);
  await page.screenshot({ path: 'media/debugging.png' });
} finally {
  await workbench.stop();
  rmSync(folder, { recursive: true, force: true });
}
