// From a run without findings to the origin of its wrong result, with the values beside the source.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { expect, it, vi } from 'vitest';
import { root } from '../../support/vscode/server.ts';
import { configure, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import { waitForFocus } from '../../support/vscode/waitForFocus.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
let view: Frame;
useSharedWorkbench(async (shared) => {
  workbench = shared;
  cpSync(join(root, 'test/programs/values/sharedTerms.mjs'), join(workspace, 'terms.mjs'));
  await workbench.open('terms.mjs');
});

const besideLines = (): Promise<string> =>
  workbench.page.locator('.view-line span').evaluateAll((spans) => spans.map((span) => getComputedStyle(span, '::after').content).join());
const expectBesideLines = (text: string): Promise<void> => expect.poll(besideLines, { timeout: timeoutMs }).toContain(text);

it('one click runs a program again with variables, unless a setting rules them out', async () => {
  await runFile(workbench, 'terms.mjs');
  const again = (await workbench.timeline('.status .outcome')).getByRole('button', { name: 'Run Again with Variables' });
  await configure(workbench, { 'traceConcurrency.recordNames': false });
  await again.click();
  await workbench.waitForNotification('Variables cannot be recorded while traceConcurrency.recordNames is false.');
  await workbench.clearNotifications();
  await workbench.takeScreenshot('values-offer');
  await configure(workbench, { 'editor.hover.enabled': 'on' });
  await again.click();
  view = await workbench.timeline('.view:has(.status .outcome:visible) .symptoms');
  await workbench.takeScreenshot('values-run');
});

it('the source shows the values of a step, and its hover asks about one', async () => {
  await view.getByRole('button', { name: 'order 12: total 1500' }).click();
  await view.locator('.origin-actions').getByRole('button', { name: 'terms.mjs:4' }).first().click();
  await expectBesideLines("terms.discount = 0.5, coupon = 'HALF'");
  await workbench.page.locator('.statusbar-item', { hasText: 'Ln 4, Col' }).waitFor();
  await workbench.execute('editor.action.showHover');
  const why = workbench.page.locator('.monaco-hover li', { hasText: "coupon = 'HALF'" }).getByText('Why?');
  await why.waitFor();
  await workbench.takeScreenshot('values-hover');
  await why.click();
  await view.locator('[data-page=answer] .subtitle', { hasText: /: coupon = 'HALF'$/ }).waitFor();
  await waitForFocus(view);
});

it('a question about a line is about the call whose values it shows', async () => {
  const line = workbench.page.locator('.view-line > span > span', { hasText: /discount\s=\scoupon/ });
  await workbench.chooseFromMenu(line, 'Where Did This Value Come From?');
  await view.locator('[data-page=answer] .subtitle', { hasText: 'terms.discount = 0.5' }).waitFor();
  await waitForFocus(view);
});

it('a file that has changed shows no values', async () => {
  await workbench.page.locator('.view-line', { hasText: /const\sterms/ }).click();
  await workbench.page.keyboard.press('Enter');
  await expectBesideLines('Values are hidden because this file has changed');
  expect(await besideLines()).not.toContain('HALF');
  await workbench.execute('undo');
  await expectBesideLines('HALF');
});

it('a line in the terminal is a link to its origin', async () => {
  const { page } = workbench;
  await workbench.evaluate(({ window }) => window.terminals.at(-1)?.show());
  const line = page.locator('.xterm-rows > div', { hasText: /order\s12/ });
  // The terminal takes the events of its rows on another element.
  const onText = { force: true, position: { x: 20, y: 8 } };
  await line.hover(onText);
  await line.locator('[style*=underline]').first().waitFor();
  await line.click({ ...onText, modifiers: ['ControlOrMeta'] });
  await view.locator('[data-page=answer] .subtitle', { hasText: 'total = 1500' }).waitFor();
});

it('a step starts the debugger at its line', async () => {
  await view.getByRole('button', { name: 'Debug from here' }).first().click();
  await workbench.page.locator('.debug-call-stack .stack-frame', { hasText: /applyCoupon.*4:/ }).waitFor();
});
