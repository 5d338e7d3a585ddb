// Debug This Recording in the real editor, on a trace that was recorded in another folder.

import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../../support/vscode/server.ts';
import { useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { clickDebugAction, continueToWrongTotal, debugRow, reverseToLastWrite } from '../../support/vscode/shopRace.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const shop = join(root, 'media/sample/shop');
let workbench: Workbench;
useSharedWorkbench((shared) => {
  workbench = shared;
  cpSync(shop, join(workspace, 'shop'), { recursive: true });
});

function recordAndDebug(name: string, ...args: readonly string[]): Promise<void> {
  const trace = join(workspace, name);
  execFileSync(process.execPath, [join(root, 'dist/cli.cjs'), 'run', '--quiet', '--out', trace, ...args], { cwd: shop });
  return workbench.evaluate(
    ({ commands, Uri }, path) => void commands.executeCommand('traceConcurrency.debugRecording', Uri.file(path)),
    trace,
  );
}

it('says that a trace has no values', async () => {
  await recordAndDebug('plain.ctrace', 'pricing.ts');
  await workbench.waitForNotification('no values to step through');
  await workbench.clearNotifications();
});

it('runs back to the write of another request, the timeline follows, and starts a session at its selection', async () => {
  await recordAndDebug('shop.ctrace', '--variables', 'main.ts');
  await continueToWrongTotal(workbench, join(workspace, 'shop/orders.ts'));
  const timeline = await workbench.timeline('[data-page=selection] .headline:has-text("placeOrder")');
  const cursor = timeline.locator('.now:visible');
  const before = await cursor.getAttribute('style');
  await reverseToLastWrite(workbench);
  await expect.poll(() => cursor.getAttribute('style')).not.toBe(before);
  await timeline.locator('[data-page=selection] .headline', { hasText: 'id: 13' }).waitFor();
  await workbench.takeScreenshot('debug-recording');
  await timeline.getByRole('button', { name: 'Debug This Recording' }).click();
  await debugRow(workbench, 'variables', /^order.*id: 13/).waitFor();
  await workbench.page.keyboard.press('ControlOrMeta+K');
  await workbench.page.keyboard.press('F10');
  await debugRow(workbench, 'call-stack', /orders\.ts\s*10:/).waitFor();
  await clickDebugAction(workbench, 'Stop');
  await cursor.waitFor({ state: 'hidden' });
  expect(tracesIn(workspace)).toEqual([]);
});
