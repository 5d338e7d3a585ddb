// The timeline in a webview of VS Code: its keys, its tab, its theme and its isolation. Each test goes on where the one before has ended.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { describe, expect, it, vi } from 'vitest';
import { isThorough, onlyThorough } from '../../support/thorough.ts';
import { closeEditors, configure, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

const themes = [
  ['Light Modern', 'vs', 'light'],
  ...onlyThorough(
    ['Default High Contrast Light', 'hc-light', 'contrast-light'],
    ['Default High Contrast', 'hc-black', 'contrast-dark'],
    ['Dark Modern', 'vs-dark', 'dark'],
  ),
] as const;

const pollOptions = { timeout: timeoutMs, interval: 200 };

/** Returns the visible time range as text, or null before the first paint. */
const visibleRange = (timeline: Frame): Promise<string | null> => timeline.locator('.minimap .window').getAttribute('aria-valuetext');
const callsOfStep = (timeline: Frame): Promise<string> => timeline.locator('.labels .row:has-text("step") .facts').innerText();

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

let workbench: Workbench;

useSharedWorkbench((shared) => {
  workbench = shared;
  return configure(workbench, { 'traceConcurrency.findings': 'never' });
});

const waitForOutput = (text: RegExp): Promise<void> =>
  workbench.page.locator('.terminal-wrapper.active .xterm-rows', { hasText: text }).waitFor();

describe('packaged extension', () => {
  /** Calls `read` until it returns the same value twice within a second. */
  const waitUntilStable = (read: () => Promise<string | null>, what: string): Promise<string> =>
    waitFor(async () => {
      const before = await read();
      await workbench.page.waitForTimeout(1000);
      return before === (await read()) && before;
    }, what);

  it('Ctrl+K F5 runs the current file, and shows its lanes while it runs', async () => {
    await workbench.open('slow.ts');
    await workbench.page.locator('.editor-actions a[aria-label^="Run Current File"]').waitFor();
    await workbench.page.locator('.view-line', { hasText: 'const rounds' }).click();
    await workbench.page.locator('.monaco-editor.focused').waitFor();
    for (const key of ['Control+K', 'F5']) await workbench.page.keyboard.press(key);
    const timeline = await workbench.timeline();
    const first = await callsOfStep(timeline);
    expect(tracesIn(workspace)).toEqual([]);
    await timeline.locator('.status .recording', { hasText: /^recording/ }).waitFor();
    await waitFor(async () => (await callsOfStep(timeline)) !== first, 'more tasks');
    await workbench.page.locator('.statusbar-item', { hasText: /round\s[2-9]/ }).waitFor();
    await workbench.takeScreenshot('live');
  });

  it('a click in the status bar shows the hidden timeline, which has kept its time range and goes on growing', async () => {
    const timeline = await workbench.timeline();
    // Zooming in stops following the latest events.
    await timeline.locator('.timeline').press('w');
    const selectedRange = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
    await workbench.page.locator('.statusbar-item .codicon-terminal').click();
    await waitForOutput(/round\s\d+\s*round\s\d/);
    await waitFor(async () => (await workbench.timelines()).length === 0, 'the timeline to be hidden');
    await workbench.page.locator('.statusbar-item', { hasText: 'slow.ts' }).click();
    const again = await workbench.timeline('.status .recording');
    const shown = await callsOfStep(again);
    await waitFor(async () => (await callsOfStep(again)) !== shown, 'more tasks');
    expect(await visibleRange(again)).toBe(selectedRange);
  });

  it('Stop in the status bar ends the program, and keeps the terminal and its output', async () => {
    await workbench.page.locator('.statusbar-item', { hasText: /^\s*Stop$/ }).click();
    await workbench.timeline('.status .outcome:has-text("stopped by SIGTERM")');
    await workbench.page.locator('.statusbar-item', { hasText: 'slow.ts' }).waitFor({ state: 'detached' });
    await workbench.execute('workbench.action.terminal.focus');
    await waitForOutput(/round\s\d+\s*Program\sstopped/);
    await workbench.takeScreenshot('stopped');
  });

  it('Ctrl+K J selects a call at the cursor, and Ctrl+K L opens the latest timeline', async () => {
    const { page } = workbench;
    await workbench.open('slow.ts');
    await waitFor(async () => (await workbench.timelines()).length === 0, 'the timeline to be hidden');
    await workbench.evaluate(
      ({ window, Selection }) => void Object.assign(window.activeTextEditor!, { selection: new Selection(8, 0, 8, 0) }),
    );
    await page.locator('.statusbar-item', { hasText: 'Ln 9, Col' }).waitFor();
    await page.locator('.monaco-editor.focused').waitFor();
    for (const key of ['Control+K', 'J']) await page.keyboard.press(key);
    await workbench.timeline('.details-summary:has-text("step #")');
    await workbench.execute('traceConcurrency.closeTimelinePanel');
    await page.locator('.part.statusbar').press('Control+K');
    await page.keyboard.press('L');
    await workbench.timeline();
  });

  it('restores the timeline after its webview was reloaded', async () => {
    const before = await workbench.timeline();
    await workbench.execute('workbench.action.webview.reloadWebviewAction');
    await waitFor(() => before.isDetached(), 'the webview to close');
    await workbench.timeline('.labels .row:has-text("step")');
  });

  for (const [label, kind, theme] of themes) {
    it(`applies the theme ${label} immediately`, async () => {
      await workbench.theme(label, kind);
      const timeline = await workbench.timeline();
      await timeline.locator(`html[data-theme=${theme}]`).waitFor({ state: 'attached' });
      // The canvas uses the colors of the editor too.
      await waitFor(
        () =>
          timeline.evaluate(() => {
            const canvas = document.querySelector<HTMLCanvasElement>('.timeline canvas')!;
            const wanted = document.createElement('span');
            wanted.style.color = 'var(--vscode-editor-background)';
            document.body.append(wanted);
            const { color } = getComputedStyle(wanted);
            wanted.remove();
            // A line of the time grid can cover one of the pixels.
            return [2, 6].some((fromRight) => {
              const [red, green, blue] = canvas.getContext('2d')!.getImageData(canvas.width - fromRight, canvas.height - 2, 1, 1).data;
              return color === `rgb(${red}, ${green}, ${blue})`;
            });
          }),
        'the canvas in the new theme',
      );
      await workbench.takeScreenshot(`theme-${theme}`);
    });
  }

  it('Ctrl+Z goes back in the timeline, and F1 opens only the Command Palette', async () => {
    const timeline = await workbench.timeline();
    await timeline.locator('.timeline').press('w');
    const before = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
    await timeline.locator('.timeline').press('0');
    await expect.poll(() => visibleRange(timeline), pollOptions).not.toBe(before);
    await timeline.locator('.timeline').press('Control+z');
    await expect.poll(() => visibleRange(timeline), pollOptions).toBe(before);
    await timeline.locator('.timeline').press('F1');
    await workbench.page.locator('.quick-input-widget input[type="text"]').press('Escape');
    expect(await timeline.getByRole('dialog').count()).toBe(0);
  });

  it('the timeline page can’t make network requests, not even to the VS Code server', async () => {
    const timeline = await workbench.timeline();
    const reached = await timeline.evaluate(async (address) => {
      const image = new Promise<string>((done) => {
        const picture = new Image();
        picture.addEventListener('load', () => done('image'));
        picture.addEventListener('error', () => done('nothing'));
        picture.src = `${address}/favicon.ico`;
      });
      const fetched = fetch(address).then(
        () => 'fetch',
        () => 'nothing',
      );
      return Promise.all([image, fetched]);
    }, workbench.server.url);
    expect(reached).toEqual(['nothing', 'nothing']);
    expect(workbench.blockedRequests.filter((address) => /trace-concurrency|ctrace/.test(address))).toEqual([]);
  });

  it('Run the Sample in the walkthrough shows a timeline below it, and completes its step', async ({ onTestFinished }) => {
    const { page, server } = workbench;
    // Other test files expect no runs in the shared window.
    onTestFinished(() =>
      rmSync(join(server.home, 'data/User/globalStorage/trace-concurrency.trace-concurrency/sample'), { recursive: true }),
    );
    await configure(workbench, {});
    await closeEditors(workbench);
    await workbench.begin('welcome.showAllWalkthroughs');
    await page.locator('.quick-input-list .monaco-list-row:visible', { hasText: 'Get Started with Trace Concurrency' }).click();
    await page.locator('.getting-started-step[data-step-id$="#run"]').click();
    const button = page.locator('.getting-started-step.expanded .monaco-button', { hasText: 'Run the Sample' });
    await button.click();
    const timeline = await workbench.timeline('.shown-finding:has-text("An update of total was lost")');
    expect(await page.locator('.gettingStartedContainer').isVisible()).toBe(true);
    await timeline.locator('.status .outcome').waitFor();
    await page.locator('.complete[data-done-step-id$="#run"]').waitFor();
    await workbench.takeScreenshot('walkthrough');
  });

  // A reload costs as much as ten other tests.
  if (isThorough)
    it('keeps the visible time range of a tab after a reload of the window', async () => {
      await workbench.execute('workbench.action.closeAllEditors', 'traceConcurrency.showTimeline');
      const inPanel = await workbench.timeline();
      await workbench.execute('traceConcurrency.moveTimelineToEditor');
      await waitFor(() => inPanel.isDetached(), 'the timeline to leave the panel');
      const timeline = await workbench.timeline();
      await timeline.locator('.timeline').press('w');
      const before = await waitUntilStable(() => visibleRange(timeline), 'a stable time range');
      await workbench.reload();
      await expect.poll(async () => visibleRange(await workbench.timeline()), pollOptions).toBe(before);
    });
});
