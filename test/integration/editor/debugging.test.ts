// The journey of debugging, live, with the JavaScript debugger of VS Code.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { openDetails } from '../../support/openDetails.ts';
import { pick, toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import { type DebugWindow, openDebugWindow, useSharedWorkbench } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;
let workspace: string;
let window: DebugWindow;
let timeline: Frame;
useSharedWorkbench(async (shared) => {
  window = await openDebugWindow(shared, { 'traceConcurrency.findings': 'never' });
  ({ workbench, workspace } = window);
  copyFileSync(join(root, 'test/fixtures/debugged.ts'), join(workspace, 'debugged.ts'));
  await workbench.open('debugged.ts');
});
afterAll(() => window.close());

const rowsOf = (view: string, hasText = ''): Locator => workbench.page.locator(`.${view} .monaco-list-row`, { hasText });
const shown = (selector: string, hasText: string | RegExp): Promise<void> => timeline.locator(selector, { hasText }).waitFor();
const controlsAt = (line: number): Locator => timeline.getByRole('group', { name: 'Paused thread' }).filter({ hasText: `.ts:${line}` });
const press = (key: string): Promise<void> => workbench.page.locator('.part.statusbar').press(key);
const waitForTraces = (count: number): Promise<true> => waitFor(() => tracesIn(workspace).length === count, `${count} traces`);

async function waitForStop(task: string): Promise<void> {
  timeline = await workbench.timeline(`.debug-bar li:first-child:has-text("${task}")`);
}

async function expandScope(name: string): Promise<void> {
  const scope = rowsOf('debug-variables', name).first();
  await waitFor(async () => (await scope.getAttribute('aria-expanded')) === 'true' || void (await scope.click()), `the scope ${name}`);
}

async function selectBySearch(query: string, title: string): Promise<void> {
  await timeline.getByRole('combobox').fill(query);
  await timeline.getByRole('option', { name: title }).first().click();
  await shown('.headline:visible', title);
  await timeline.getByRole('button', { name: 'Clear the filter' }).click();
}

async function addBreakpoint(kind: string, line: number): Promise<void> {
  await timeline.locator('.timeline').press('b');
  await pick(workbench, kind);
  await pick(workbench, new RegExp(`^${line}:`));
  await workbench.page.locator('.debug-breakpoints .line-number', { hasText: new RegExp(`^${line}\\b`) }).waitFor();
}

describe('a debug session', () => {
  it('starts with F5 without a launch.json, and the timeline shows the stopped task', async () => {
    await toggleBreakpoint(workbench, 6);
    await toggleBreakpoint(workbench, 13, 42);
    await press('F5');
    await pick(workbench, 'Node.js with Timeline');
    await waitForStop('reserve');
    await shown('.details-summary', 'reserve');
  });

  it('has the timeline in the panel, with wide lanes below source code of 100 columns', async () => {
    const { page } = workbench;
    const size = page.viewportSize()!;
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.locator('.part.panel .action-item.checked', { hasText: 'Timeline' }).waitFor();
    await expect.poll(() => timeline.locator('.timeline').evaluate((lanes) => lanes.clientWidth)).toBeGreaterThanOrEqual(700);
    await expect.poll(() => timeline.locator('.lanes').evaluate((lanes) => lanes.clientHeight)).toBeGreaterThanOrEqual(260);
    const line = page.locator('.part.editor .view-line > span', { hasText: 'reserve' }).first();
    const columnWidth = await line.evaluate((text) => text.getBoundingClientRect().width / text.textContent.length);
    expect((await page.locator('.part.editor .editor-scrollable').boundingBox())!.width / columnWidth).toBeGreaterThanOrEqual(100);
    await page.setViewportSize(size);
  });

  it('hides the variables of the instrumentation', async () => {
    await expandScope('Local');
    await rowsOf('debug-variables', 'id =').waitFor();
    await expandScope('Module');
    await rowsOf('debug-variables', 'reserve(id) {…}').waitFor();
    expect(await workbench.page.locator('.sidebar').innerText()).not.toContain('__tc$');
  });

  it('stops when a function is entered while another call of it waits', async () => {
    await addBreakpoint('another call of it waits', 6);
    await workbench.page.locator('.debug-breakpoints .codicon-debug-breakpoint-conditional').waitFor();
    await controlsAt(6).getByRole('button', { name: 'Continue' }).click();
    await waitForStop('reserve #2');
  });

  it('shows the steps of the paused call and of the one that waits, each below its caller', async () => {
    const rows = async (): Promise<string> => (await timeline.locator('.labels .row').allTextContents()).join('\n');
    await expect.poll(rows).toMatch(/order #1.*\nreserve #1.*\norder #2.*\nreserve #2/);
    await timeline.getByRole('button', { name: 'Axis: steps' }).waitFor();
    await workbench.takeScreenshot('debug-lanes');
  });

  it('logs only the selected task, and stops at an inline breakpoint in the original column', async () => {
    await openDetails(timeline);
    await shown('.headline:visible', 'reserve #2');
    await addBreakpoint('Log this task', 9);
    await toggleBreakpoint(workbench, 6);
    await press('F5');
    await waitForStop('order #1');
    await rowsOf('debug-call-stack', '13:42').waitFor();
  });

  it('breaks only in the selected task, and shows why it waited and who awaits it', async () => {
    await toggleBreakpoint(workbench, 13);
    await selectBySearch('reserve', 'reserve #4');
    await addBreakpoint('Break only in this task', 8);
    await press('F5');
    await waitForStop('reserve #4');
    await shown('.debug-bar', /awaited by order debugged.ts:13/);
    await shown('[data-page=selection]', /What led to this\?.*reserve #4 waited/);
    await workbench.takeScreenshot('debug-stop');
    await workbench.execute('workbench.panel.repl.view.focus');
    await rowsOf('repl', 'reserve #2 reached debugged.ts:9').first().waitFor();
    await workbench.execute('traceConcurrency.showTimeline');
  });

  it('selects the task of the stack frame that the user selects', async () => {
    await rowsOf('debug-call-stack', 'order').first().click();
    await shown('.headline:visible', 'order #4 has been waiting');
  });

  it('shows the context menu of the timeline instead of that of VS Code', async () => {
    await timeline.locator('.timeline').click({ button: 'right' });
    const back = timeline.getByRole('menuitem').first();
    await back.waitFor();
    expect(await workbench.page.getByRole('menuitem', { name: 'Paste' }).count()).toBe(0);
    await back.press('Escape');
  });

  it('moves the timeline to a tab and back with one click each, and keeps the stop', async () => {
    const { page } = workbench;
    const tab = page.locator('.tab', { hasText: 'Timeline' });
    const move = async (name: string): Promise<void> => {
      await page.getByRole('button', { name }).click();
      await waitFor(() => timeline.isDetached(), 'the timeline to leave its place');
      timeline = await workbench.timeline('.thread-controls > div');
    };
    await move('Move Timeline to Editor Tab');
    await tab.waitFor();
    await expect.poll(() => page.locator('.part.panel').isVisible()).toBe(false);
    await move('Move Timeline to Panel');
    await tab.waitFor({ state: 'detached' });
  });

  it('stops in a worker thread and a child process, and continues only one of them', async () => {
    await toggleBreakpoint(workbench, 18);
    await press('F5');
    await expect.poll(() => controlsAt(18).count()).toBe(2);
    await workbench.takeScreenshot('debug-threads');
    await toggleBreakpoint(workbench, 18);
    await timeline
      .getByRole('group', { name: /Paused thread .*worker/ })
      .getByRole('button', { name: 'Continue' })
      .press('Enter');
    await expect.poll(() => controlsAt(18).count()).toBe(1);
    // The timeline now selects the call of the child process, which would replace an earlier selection of the next test.
    await shown('[data-page=selection]', /serve\('child'\)\s*debugged 2 ·/);
  });

  it('stops when a message like the selected one is received', async () => {
    await selectBySearch('kind:message', 'first');
    await addBreakpoint('this message is received', 17);
    await controlsAt(18).getByRole('button', { name: 'Continue' }).press('Enter');
    await waitForStop('serve #2');
  });

  it('writes the trace and removes the breakpoints of tasks when it ends', async () => {
    await workbench.page.locator('.debug-call-stack .monaco-list-row').first().click();
    await press('Shift+F5');
    await waitForTraces(1);
    await expect
      .poll(() => workbench.page.locator('.debug-breakpoints .line-number:not(:empty)').allInnerTexts())
      .toEqual([expect.stringMatching(/^17/)]);
    await timeline.locator('.debug-bar').waitFor({ state: 'hidden' });
    await timeline.locator('.status .counts').waitFor();
    expect(await timeline.locator('.view').innerText()).not.toMatch(/was not traced|has no records/);
    await expect.poll(() => timeline.locator('.labels').innerText()).not.toContain('paused');
  });
});
