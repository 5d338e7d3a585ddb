// The timeline on a laptop, beside the source and between the side bar and the terminal: while a program runs, afterwards, and at a stop.

import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { afterAll, expect, it, vi } from 'vitest';
import { measureRoom } from '../../support/timelineRoom.ts';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import { runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const keepFile = join(workspace, 'keep');
const functions = ['book', 'charge', 'confirm', 'render', 'send', 'close'];
let workbench: Workbench;
let timeline: Frame;
let viewport: { readonly width: number; readonly height: number };
useSharedWorkbench(async (shared) => {
  workbench = shared;
  viewport = workbench.page.viewportSize()!;
  await workbench.page.setViewportSize({ width: 1440, height: 900 });
  copyFileSync(join(root, 'test/fixtures/room/shop.mjs'), join(workspace, 'shop.mjs'));
  writeFileSync(keepFile, '');
  await workbench.open('shop.mjs');
});
afterAll(() => workbench.page.setViewportSize(viewport));

const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const buttons = (): Promise<unknown> =>
  timeline.locator('.host-tools button:visible').evaluateAll((all) => all.map((each) => each.ariaLabel));

async function expectRoom(): Promise<void> {
  // The view gets its size some time after the panel has opened.
  await poll(() => timeline.evaluate(() => innerWidth)).toBeLessThan(700);
  await poll(() => timeline.evaluate(() => innerHeight)).toBeLessThan(560);
  await poll(() => measureRoom(timeline)).toMatchObject({ functions, findingLine: 'shop.mjs:16' });
  await poll(async () => (await measureRoom(timeline)).lanes).toBeGreaterThanOrEqual(0.6);
}

/** The position of the line "now" in the lanes, from 0 to 1; −1 if it is out of view. */
function placeOfNow(): Promise<number> {
  return timeline.locator('.now').evaluate((line: HTMLElement) => (line.hidden ? -1 : Number.parseFloat(line.style.left) / 100));
}

it('shows the first finding with its line and six functions while the program runs, and offers to stop it', async () => {
  await runFile(workbench, 'shop.mjs');
  timeline = await workbench.timeline('.recording');
  // The program prints one line. The rest of this file measures the room that is left with the terminal.
  const line = workbench.page.locator('.statusbar-item .codicon-terminal');
  await line.waitFor();
  expect(await workbench.page.locator('.part.panel').isVisible()).toBe(false);
  expect(await timeline.locator('.live-tools button:visible').allInnerTexts()).toEqual(['Follow', 'Freeze']);
  await workbench.takeScreenshot('room-one-line');
  await line.click();
  await workbench.page.locator('.part.panel').waitFor();
  await expectRoom();
  await expect.poll(() => buttons()).toEqual(['Stop', 'Maximize or Restore']);
  await workbench.takeScreenshot('room-running');
});

it('shows the same when it has ended, and offers to run it again', async () => {
  rmSync(keepFile);
  await timeline.locator('.status .counts').waitFor();
  await expectRoom();
  await expect.poll(() => buttons()).toEqual(['Run Again', 'Maximize or Restore']);
  await workbench.takeScreenshot('room-ended');
});

it('takes the whole window when it is maximized, and returns it', async () => {
  const size = (): Promise<readonly number[]> => timeline.evaluate(() => [innerWidth, innerHeight]);
  const before = await size();
  const maximize = timeline.getByRole('button', { name: 'Maximize or Restore' });
  await maximize.click();
  await poll(async () => (await size()).map((pixels, at) => pixels > [1350, 740][at])).toEqual([true, true]);
  await workbench.takeScreenshot('room-maximized');
  await maximize.click();
  await poll(size).toEqual(before);
});

it('is not covered by a file from the Explorer', async () => {
  const { page } = workbench;
  await timeline.locator('.axis').click();
  await page.locator('.editor-group-container.active .tab', { hasText: 'Timeline' }).waitFor();
  await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'slow.ts' }).click();
  await page.locator('.tab.active', { hasText: 'slow.ts' }).waitFor();
  expect(await page.locator('.tab.active').allInnerTexts()).toEqual([expect.stringMatching(/^slow/), expect.stringMatching(/^Timeline/)]);
  await page.locator('.tab', { hasText: /^shop\.mjs/ }).click();
});

it('continues with F5 from the timeline, and leaves the time at the first stop out of the second one', async () => {
  await toggleBreakpoint(workbench, 16);
  await workbench.evaluate(
    ({ commands, Uri }, path) => void commands.executeCommand('traceConcurrency.debugCurrentFile', Uri.file(path)),
    join(workspace, 'shop.mjs'),
  );
  timeline = await workbench.timeline('.debug-bar li:first-child:has-text("book #1")');
  await poll(placeOfNow).toBeCloseTo(5 / 6, 2);
  const recorded = await timeline.locator('.recording').textContent();
  await workbench.page.waitForTimeout(2000);
  expect(await timeline.locator('.recording').textContent()).toBe(recorded);
  await timeline.locator('.axis').click();
  await expect.poll(() => timeline.evaluate(() => document.hasFocus())).toBe(true);
  await workbench.page.keyboard.press('F5');
  await timeline.locator('.headline:visible', { hasText: 'book #2' }).waitFor();
  await poll(placeOfNow).toBeCloseTo(5 / 6, 2);
  // `sleep(30)` has lasted through the first stop. With that, it would have taken over 2 s.
  await expect
    .poll(() => timeline.locator('[data-page=selection]').textContent())
    .toMatch(/charge #2 waited for a timer.*?shop\.mjs:9\s*([\d.]+\sms|1\.\d+\ss)/);
  await workbench.takeScreenshot('room-stop');
});

it('emphasizes only the paused call at a later stop', async () => {
  await expect.poll(() => timeline.locator('.starts-block[data-kind=tasks] .row-text').allTextContents()).toEqual(['book #2 paused']);
});

it('keeps the word "paused" beside a long name', async () => {
  const isOnFirstLine = await timeline.locator('.starts-block[data-kind=tasks] .row-text').evaluate((text) => {
    const [name, facts] = text.children as HTMLCollectionOf<HTMLElement>;
    name.style.setProperty('--letters', '60');
    return facts.offsetTop < name.offsetTop + name.offsetHeight;
  });
  expect(isOnFirstLine).toBe(true);
});

it('gives the lanes their room at a stop, where the step buttons cover no label', async () => {
  await poll(async () => (await measureRoom(timeline)).lanes).toBeGreaterThanOrEqual(0.6);
  const covered = await timeline.evaluate(() => {
    const boxes = (selector: string): DOMRect[] => Array.from(document.querySelectorAll(selector), (each) => each.getBoundingClientRect());
    const overlap = (a: DOMRect, b: DOMRect): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return boxes('.thread-controls button[aria-label]').map((control) =>
      boxes('.labels .name, .timeline').some((box) => overlap(control, box)),
    );
  });
  expect(covered).toEqual([false, false, false, false]);
});

it('shows the original JavaScript at a stop, and creates a new run at a restart', async () => {
  expect(await workbench.page.locator('.part.editor').innerText()).not.toContain('__tc$');
  await workbench.page.locator('.part.statusbar').press('Control+Shift+F5');
  await poll(async () => tracesIn(workspace).length).toBe(2);
  await poll(async () => timeline.isDetached()).toBe(true);
  await workbench.timeline('.debug-bar li:first-child:has-text("book #1")');
  await workbench.page.locator('.part.statusbar').press('Shift+F5');
  await poll(async () => tracesIn(workspace).length).toBe(3);
});
