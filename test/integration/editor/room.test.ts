// The timeline on a laptop, below the source and beside the side bar: while a program runs, afterwards, and at a stop.

import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame } from 'playwright-core';
import { afterAll, expect, it, vi } from 'vitest';
import { openDetails } from '../../support/openDetails.ts';
import { chooseFromMenu } from '../../support/pageMenus.ts';
import { showOverview } from '../../support/showOverview.ts';
import { measureRoom } from '../../support/timelineRoom.ts';
import { toggleBreakpoint } from '../../support/vscode/debugging.ts';
import { root } from '../../support/vscode/server.ts';
import { type DebugWindow, openDebugWindow, runFile, useSharedWorkbench, workspace } from '../../support/vscode/sharedWorkbench.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';
import { tracesIn } from '../../support/vscode/workspaceFiles.ts';

vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 3 * timeoutMs });

const keepFile = join(workspace, 'keep');
/** The diagram draws the names of its nodes itself, in about this many pixels. */
const namesWidth = 100;
const functions = ['book', 'charge', 'confirm', 'render', 'send', 'close'];
const firstStop = `.debug-bar li:first-child:has-text("book('Ann')")`;
let workbench: Workbench;
let sharedWindow: Workbench;
let debugWindow: DebugWindow | undefined;
let timeline: Frame;
let viewport: { readonly width: number; readonly height: number };
useSharedWorkbench(async (shared) => {
  workbench = sharedWindow = shared;
  viewport = workbench.page.viewportSize()!;
  await workbench.page.setViewportSize({ width: 1440, height: 900 });
  copyFileSync(join(root, 'test/fixtures/room/shop.mjs'), join(workspace, 'shop.mjs'));
  writeFileSync(keepFile, '');
  await workbench.open('shop.mjs');
});
afterAll(async () => {
  await debugWindow?.close();
  await sharedWindow.page.setViewportSize(viewport);
});

const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const buttons = (): Promise<unknown> =>
  timeline.locator('.host-tools button:visible').evaluateAll((all) => all.map((each) => each.ariaLabel));

const sizeOf = (selector: string): Promise<readonly number[]> =>
  timeline.locator(selector).evaluate((picture) => [picture.clientWidth, picture.clientHeight]);
const visibleRange = (): Promise<string | null> => timeline.locator('.minimap .window').getAttribute('aria-valuetext');

/** The view gets its size some time after the panel has opened. */
async function expectPicture(selector: string, ...least: readonly number[]): Promise<void> {
  await poll(async () => (await sizeOf(selector)).map((pixels, at) => Math.min(pixels, least[at]))).toEqual(least);
}

async function expectRoom(): Promise<void> {
  await expectPicture('.timeline', 800, 310);
  await poll(() => measureRoom(timeline)).toMatchObject({ functions, findingLine: 'shop.mjs:16' });
}

async function expectRoomInMessages(name: string, width: number, height: number): Promise<void> {
  await timeline.getByRole('button', { name: 'Messages', exact: true }).click();
  await expectPicture('.diagram', width + namesWidth, height);
  await workbench.takeScreenshot(name);
  await timeline.getByRole('button', { name: 'Overview', exact: true }).click();
}

async function runAgain(shown = '.status .counts'): Promise<void> {
  await timeline.getByRole('button', { name: 'Run Again', exact: true }).click();
  await poll(async () => timeline.isDetached()).toBe(true);
  timeline = await workbench.timeline(shown);
}

/** In a new window of the same size, which the following tests use. */
async function debugFile(name: string, source: string, breakpointLine?: number): Promise<void> {
  await debugWindow?.close();
  debugWindow = await openDebugWindow(sharedWindow);
  workbench = debugWindow.workbench;
  await workbench.page.setViewportSize(sharedWindow.page.viewportSize()!);
  writeFileSync(join(debugWindow.workspace, name), source);
  await workbench.open(name);
  if (breakpointLine !== undefined) await toggleBreakpoint(workbench, breakpointLine);
  await workbench.evaluate(
    ({ commands, Uri }, path) => void commands.executeCommand('traceConcurrency.debugCurrentFile', Uri.file(path)),
    join(debugWindow.workspace, name),
  );
}

/** The position of the line "now" in the lanes, from 0 to 1; −1 if it is out of view. */
function placeOfNow(): Promise<number> {
  return timeline.locator('.now').evaluate((line: HTMLElement) => (line.hidden ? -1 : Number.parseFloat(line.style.left) / 100));
}

it('shows the first finding with its line and six functions while the program runs, and offers to stop it', async () => {
  await runFile(workbench, 'shop.mjs');
  timeline = await workbench.timeline('.recording');
  await workbench.page.locator('.statusbar-item .codicon-terminal').waitFor();
  await expectPicture('.timeline', 800, 310);
  const cutButtons = await timeline
    .locator(':is(.corner, .segments) button:visible')
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent));
  expect(cutButtons).toEqual([]);
  await showOverview(timeline);
  await expectRoom();
  await expect.poll(() => buttons()).toEqual(['Stop', 'Restart']);
  await workbench.takeScreenshot('room-running');
});

it('shows the same when it has ended, and offers to run it again', async () => {
  rmSync(keepFile);
  await timeline.locator('.status .counts').waitFor();
  await expectRoom();
  expect((await sizeOf('.stage'))[1] / (await sizeOf('.view'))[1]).toBeGreaterThanOrEqual(2 / 3);
  await expect.poll(() => buttons()).toEqual(['Find a Failure', 'Run Again']);
  await workbench.takeScreenshot('room-ended');
});

it('has source code of 100 columns, and as much room for the messages', async () => {
  const line = workbench.page.locator('.part.editor .view-line > span', { hasText: 'import' }).first();
  const columnWidth = await line.evaluate((text) => text.getBoundingClientRect().width / text.textContent.length);
  expect((await workbench.page.locator('.part.editor .editor-scrollable').boundingBox())!.width / columnWidth).toBeGreaterThanOrEqual(100);
  await expectRoomInMessages('room-messages', 900, 290);
});

it('keeps the zoom, the height of the details and its maximized size for the next run', async ({ onTestFinished }) => {
  const before = await sizeOf('.view');
  await chooseFromMenu(timeline, 'Maximize or Restore');
  onTestFinished(async () => {
    rmSync(keepFile, { force: true });
    await timeline.getByRole('separator', { name: 'Panel height' }).press('ArrowDown');
    await timeline.getByRole('button', { name: 'Close the details' }).click();
    await chooseFromMenu(timeline, 'Maximize or Restore');
    await poll(() => sizeOf('.view')).toEqual(before);
  });
  await expectPicture('.timeline', 600, 600);
  await openDetails(timeline);
  await timeline.getByRole('separator', { name: 'Panel height' }).press('ArrowUp');
  const startMs = performance.now();
  await runAgain();
  const zoomedRunMs = performance.now() - startMs;
  await timeline.locator('.timeline').press('0');
  await poll(visibleRange).toMatch(/^0 s/);
  await timeline.locator('.timeline').hover({ position: { x: 50, y: 50 } });
  for (const key of 'wwwwwwww') await timeline.locator('.timeline').press(key);
  await poll(visibleRange).not.toMatch(/^0 s/);
  // The page hands its view over at most ten times a second.
  await timeline.evaluate(() => new Promise((done) => setTimeout(done, 200)));
  const arranged = [await sizeOf('.panel'), await visibleRange()];
  // The next run is kept until it is longer than this one, so it contains the zoomed range at any speed.
  writeFileSync(keepFile, '');
  await runAgain('.recording');
  await workbench.page.waitForTimeout(zoomedRunMs);
  rmSync(keepFile);
  await timeline.locator('.status .counts').waitFor();
  await poll(async () => [await sizeOf('.panel'), await visibleRange()]).toEqual(arranged);
});

it('keeps the zoom on the way to a tab and back, and has 500 × 220 pixels in both views of a small window', async ({ onTestFinished }) => {
  const range = await visibleRange();
  await workbench.execute('traceConcurrency.moveTimelineToEditor');
  await poll(async () => timeline.isDetached()).toBe(true);
  timeline = await workbench.timeline('.status .counts');
  await poll(visibleRange).toBe(range);
  await workbench.page.setViewportSize({ width: 1100, height: 700 });
  onTestFinished(async () => {
    await workbench.execute('traceConcurrency.closeTimelinePanel');
    await workbench.page.setViewportSize({ width: 1440, height: 900 });
  });
  await workbench.execute('traceConcurrency.moveTimelineToPanel');
  await poll(async () => timeline.isDetached()).toBe(true);
  timeline = await workbench.timeline('.status .counts');
  await poll(visibleRange).toBe(range);
  await expectPicture('.timeline', 500, 220);
  await workbench.takeScreenshot('room-small');
  await expectRoomInMessages('room-small-messages', 500, 220);
});

it('continues with F5 from the timeline, and leaves the time at the first stop out of the second one', async () => {
  await debugFile('shop.mjs', readFileSync(join(workspace, 'shop.mjs'), 'utf8'), 16);
  timeline = await workbench.timeline(firstStop);
  await timeline.locator('.labels [aria-selected=true] .name', { hasText: "book('Ann')" }).waitFor();
  await poll(placeOfNow).toBeGreaterThan(0.5);
  const recorded = await timeline.locator('.recording').textContent();
  await workbench.page.waitForTimeout(2000);
  expect(await timeline.locator('.recording').textContent()).toBe(recorded);
  await timeline.locator('.axis').click();
  await expect.poll(() => timeline.evaluate(() => document.hasFocus())).toBe(true);
  await workbench.page.keyboard.press('F5');
  await timeline.locator('.details-summary', { hasText: "book('Bob')" }).waitFor();
  await poll(placeOfNow).toBeGreaterThan(0.5);
  // `sleep(30)` has lasted through the first stop. With that, it would have taken over 2 s.
  await expect
    .poll(() => timeline.locator('[data-page=selection]').textContent())
    .toMatch(/charge #2 waited for a timer.*?shop\.mjs:9\s*([\d.]+\sms|1\.\d+\ss)/);
  await workbench.takeScreenshot('room-stop');
});

it('has a lane for each call in progress at a later stop, and selects that of the paused one', async () => {
  const names = (row: string) => timeline.locator(`.labels ${row} .name`).allTextContents();
  await poll(() => names('.row')).toEqual(expect.arrayContaining(["book('Ann')", "book('Bob')", "book('Cy')"]));
  await poll(() => names('[aria-selected=true]')).toEqual(["book('Bob')"]);
});

it('draws the steps of a stop at their true height', async () => {
  const scene = timeline.locator('.timeline canvas').first();
  await poll(() => scene.evaluate((canvas: HTMLCanvasElement) => canvas.height - canvas.clientHeight * devicePixelRatio)).toBe(0);
});

it('keeps the flag "now" whole at the right edge', async () => {
  const cutPixels = await timeline.locator('.now').evaluate((line: HTMLElement) => {
    line.style.left = '99%';
    return line.firstElementChild.getBoundingClientRect().right - line.parentElement.getBoundingClientRect().right;
  });
  expect(cutPixels).toBeLessThan(1);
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
  await poll(async () => tracesIn(debugWindow.workspace).length).toBe(1);
  await poll(async () => timeline.isDetached()).toBe(true);
  await workbench.timeline(firstStop);
  await workbench.page.locator('.part.statusbar').press('Shift+F5');
  await poll(async () => tracesIn(debugWindow.workspace).length).toBe(2);
});

it('emphasizes only the paused call among too many for the swim-lanes, in real time', async () => {
  const crowd = `async function visit(id) {
    await null;
    if (id === 1) debugger;
  }
  for (let id = 0; id < 200; id++) visit(id);`;
  await debugFile('crowd.mjs', crowd);
  timeline = await workbench.timeline('.debug-bar li:first-child:has-text("visit #2")');
  await poll(() => timeline.locator('.starts-block[data-kind=tasks] .row-text').allTextContents()).toEqual(['visit #2 paused']);
  await poll(placeOfNow).toBeCloseTo(5 / 6, 2);
});

it('keeps the word "paused" beside a long name', async () => {
  const isOnFirstLine = await timeline.locator('.starts-block[data-kind=tasks] .row-text').evaluate((text) => {
    const [name, facts] = text.children as HTMLCollectionOf<HTMLElement>;
    name.style.setProperty('--letters', '60');
    return facts.offsetTop < name.offsetTop + name.offsetHeight;
  });
  expect(isOnFirstLine).toBe(true);
});

it('holds the lanes of two requests still while F10 goes from one into the other, and says so', async () => {
  const server = `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
const both = Promise.withResolvers();
let count = 0;
async function answer(request, response) {
  const waitMs = 1500 * ++count;
  if (count === 2) setTimeout(both.resolve, 10);
  await both.promise;
  await sleep(waitMs);
  response.end();
}
const server = createServer(answer).listen(0, '127.0.0.1', () => writeFileSync(new URL('port', import.meta.url), String(server.address().port)));`;
  await debugFile('server.mjs', server, 10);
  const portFile = join(debugWindow.workspace, 'port');
  const port = await waitFor(() => readFileSync(portFile, 'utf8') || null, 'the port');
  const answers = Promise.allSettled([1, 2].map(() => fetch(`http://127.0.0.1:${port}/tea`)));
  const lanes = () => timeline.locator('.labels .row[data-kind=tasks] .name').evaluateAll((all) => all.map((name) => name.textContent));
  const expectStop = async (call: string, line: number, notices: number) => {
    timeline = await workbench.timeline(`.debug-bar li:first-child:has-text("${call}")`);
    await timeline
      .getByRole('group', { name: 'Paused thread' })
      .filter({ hasText: `.mjs:${line}` })
      .waitFor({ state: 'attached' });
    await poll(() => timeline.locator('.debug-bar .switched').count()).toBe(notices);
    await workbench.takeScreenshot(`room-step-${line}-${notices}`);
    await poll(lanes).toEqual([expect.stringMatching(/^GET .tea/), expect.stringMatching(/^GET .tea/)]);
  };
  await expectStop('answer #1', 10, 0);
  await workbench.page.locator('.part.statusbar').press('F10');
  await expectStop('answer #2', 10, 1);
  await workbench.page.locator('.part.statusbar').press('F10');
  // The first request has ended meanwhile.
  await expectStop('answer #2', 11, 0);
  await workbench.page.locator('.part.statusbar').press('Shift+F5');
  await answers;
});
