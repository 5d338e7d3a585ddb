// Live traces on the timeline page: new lanes appear, the view follows or pauses, and selection and collapsed lanes are kept.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { LiveTrace } from '../../src/viewmodel/live/liveTrace.ts';
import { showOverview } from '../support/showOverview.ts';
import { storedFolder } from '../support/vscode/stored.ts';
import { buildLivePage, openLive, timing } from './support/openLive.ts';
import { createUiFixture, type UiFixture, waitForPaint, windowText } from './support/openPage.ts';
import type { TrackedDocument } from './support/pendingWork.ts';

const screenshotFolder = process.env.LIVE_SHOTS;
async function takeScreenshot(page: Page, name: string): Promise<void> {
  if (screenshotFolder !== undefined) await page.screenshot({ path: join(screenshotFolder, `${name}.png`) });
}

describe('live timeline', () => {
  let fixture: UiFixture;
  let file: string;
  const run = readRecordedRun(join(storedFolder, 'crawl.ctrace'));
  beforeAll(async () => {
    fixture = await createUiFixture();
    file = await buildLivePage(fixture.folder);
  });
  afterAll(() => fixture.stop());

  it('shows the lanes of a running program, and later that it has ended, with its findings', async () => {
    const { page, grow, end, pageErrors } = await openPartialRun(0.3);
    await page
      .getByRole('treeitem', { name: /fetchPage/ })
      .first()
      .waitFor();
    // The rows can be one update ahead of the status.
    await expect.poll(() => page.locator('.status .recording').textContent()).toMatch(/^recording \d.*s · [\d,]+ events$/);
    expect(await page.locator('[data-command=follow]').getAttribute('aria-pressed')).toBe('true');
    await takeScreenshot(page, '1-live');
    await grow(1);
    await page
      .getByRole('treeitem', { name: /parser/ })
      .first()
      .waitFor();
    await takeScreenshot(page, '2-worker');
    end();
    await page.locator('.status .recording').waitFor({ state: 'hidden' });
    await waitForPaint(page);
    expect(await page.locator('.status .counts').textContent()).toMatch(/^[\d.]+\sm?s$/);
    expect(await page.locator('[data-command=follow]').getAttribute('hidden')).toBe('');
    await page.getByRole('button', { name: 'hang never settled' }).first().waitFor();
    await takeScreenshot(page, '3-ended');
    expect(pageErrors).toEqual([]);
  });

  it('the switch to Messages stays under the pointer when the program ends, in a narrow and a wide window', async () => {
    const { page, end } = await openPartialRun(0.15);
    const placeAt = (width: number) => page.setViewportSize({ width, height: 700 }).then(() => page.locator('.views').boundingBox());
    const before = [await placeAt(620), await placeAt(1400)];
    end();
    await page.locator('[data-command=follow][hidden]').waitFor({ state: 'attached' });
    expect([await placeAt(620), await placeAt(1400)]).toEqual(before);
  });

  it('changes from swim-lanes to the overview once, when the run has outgrown them, without an empty frame', async () => {
    const { page, grow, end } = await openPartialRun(0.3);
    await waitForPaint(page);
    const seen = await page.evaluateHandle(() => {
      const canvas = document.querySelector<HTMLCanvasElement>('.timeline canvas')!;
      const states: string[] = [];
      const noteFrame = () => {
        const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, 150);
        // The background, the grid and the texts are gray.
        const hasBars = data.some((red, at) => at % 4 === 0 && Math.abs(red - data[at + 2]) > 40);
        const state = !hasBars ? 'empty' : canvas.closest('.swim-lanes') ? 'swim-lanes' : 'overview';
        if (state !== states.at(-1)) states.push(state);
        void (document as TrackedDocument).pendingWork.nextFrame().then(noteFrame);
      };
      noteFrame();
      return states;
    });
    for (const part of [0.4, 0.5, 0.6, 0.8, 1]) await grow(part);
    end();
    await page.locator('[data-command=follow][hidden]').waitFor({ state: 'attached' });
    expect(await seen.jsonValue()).toEqual(['swim-lanes', 'overview']);
  });

  /** Opens the first part of the recorded run, as a fraction. `grow` delivers more frames and waits until they are painted. */
  async function openPartialRun(part: number) {
    const live = new LiveTrace(run.manifest, timing);
    const done = run.threads.map(() => 0);
    const push = (to: number): void =>
      run.threads.forEach(({ frames }, thread) => {
        // The frames of the worker follow after half of the run.
        const until = Math.floor(frames.length * (thread === 0 ? to : Math.max(0, to * 2 - 1)));
        if (until > done[thread]) live.push(String(thread), frames.slice(done[thread], until));
        done[thread] = Math.max(done[thread], until);
      });
    push(part);
    const opened = await openLive(fixture, file, live);
    // A live page costs CPU time for as long as it is open.
    onTestFinished(() => opened.page.close());
    await opened.page.waitForSelector('[role=treeitem]');
    const { page } = opened;
    const painted = () => page.evaluate(() => (window as unknown as { paints: unknown[] }).paints.length);
    return {
      ...opened,
      end: () => live.end(run.manifest, new Map()),
      async grow(to: number) {
        const before = await painted();
        push(to);
        await page.waitForFunction((count) => (window as unknown as { paints: unknown[] }).paints.length > count, before, { polling: 20 });
        await waitForPaint(page);
      },
      push,
    };
  }

  it('keeps selection, collapsed lanes and scroll position when new lanes appear', async () => {
    const { page, grow, pageErrors } = await openPartialRun(0.15);
    await showOverview(page);
    await waitForPaint(page);
    await page.locator('.timeline').focus();
    await page.waitForFunction(() => performance.getEntriesByName('timeline first frame').length > 0);
    await page.keyboard.press('ArrowDown');
    await page.waitForSelector('[data-page=selection] .headline');
    const facts = async () => [
      await page.locator('[data-page=selection] .headline').textContent(),
      await page.locator('[data-page=selection] .subtitle').textContent(),
    ];
    const before = await facts();
    await takeScreenshot(page, '3b-selected');
    await page.getByRole('button', { name: /^Collapse crawl.mjs/ }).click();
    await waitForPaint(page);
    const lanes = await page.locator('[role=treeitem]').count();
    await grow(0.6);
    await grow(0.9);
    expect(await facts()).toEqual(before);
    expect(await page.getByRole('button', { name: /^Expand crawl.mjs/ }).count()).toBe(1);
    expect(await page.locator('[role=treeitem]').count()).toBeGreaterThan(lanes);
    expect(await page.getByRole('treeitem', { name: /fetchPage/ }).count()).toBe(0);
    await takeScreenshot(page, '4-kept');
    expect(pageErrors).toEqual([]);
  });

  it('follows the latest events until the user navigates, and again after G', async () => {
    const { page, grow } = await openPartialRun(0.3);
    const initialWindow = await windowText(page);
    await grow(0.5);
    await expect.poll(() => windowText(page)).not.toBe(initialWindow);
    await page.locator('.timeline').focus();
    await page.keyboard.press('w');
    await waitForPaint(page);
    const selectedWindow = await windowText(page);
    expect(await page.locator('[data-command=follow]').getAttribute('aria-pressed')).toBe('false');
    await grow(0.7);
    expect(await windowText(page)).toBe(selectedWindow);
    await page.keyboard.press('g');
    await waitForPaint(page);
    const latestWindow = await windowText(page);
    await grow(0.9);
    expect(await page.locator('[data-command=follow]').getAttribute('aria-pressed')).toBe('true');
    await expect.poll(() => windowText(page)).not.toBe(latestWindow);
    await takeScreenshot(page, '5-following');
  });

  it('keeps the matches of a search under the pointer during updates', async () => {
    const { page, grow } = await openPartialRun(0.3);
    await page.getByRole('combobox').fill('fetchPage');
    const match = await page.getByRole('option', { name: 'fetchPage' }).first().elementHandle();
    const count = () => page.locator('.search .count').textContent();
    const before = await count();
    await grow(0.6);
    await expect.poll(count).not.toBe(before);
    await match!.click();
    await page.locator('[data-page=selection] .headline', { hasText: 'fetchPage' }).waitFor();
  });

  it('U pauses live updates while the program runs and ends, and then shows the rest', async () => {
    const { page, push, end } = await openPartialRun(0.3);
    await page.keyboard.press('u');
    await waitForPaint(page);
    const pausedWindow = await windowText(page);
    const recordingStatus = () => page.locator('.status .recording').textContent();
    push(0.6);
    await page.waitForFunction(() => /^view frozen · recording/.test(document.querySelector('.status .recording')?.textContent ?? ''));
    expect(await windowText(page)).toBe(pausedWindow);
    const earlierStatus = await recordingStatus();
    push(0.9);
    await page.waitForFunction(
      (previousStatus) => document.querySelector('.status .recording')?.textContent !== previousStatus,
      earlierStatus,
    );
    expect(await windowText(page)).toBe(pausedWindow);
    await takeScreenshot(page, '6-paused');
    push(1);
    end();
    await page.waitForFunction(() => document.querySelector('.status .recording')?.textContent === 'view frozen · the program has ended');
    await page.keyboard.press('u');
    await page.locator('.status .recording').waitFor({ state: 'hidden' });
    await waitForPaint(page);
    expect(await windowText(page)).not.toBe(pausedWindow);
  });

  it('never paints an empty timeline during updates', async () => {
    const { page, grow } = await openPartialRun(0.2);
    await showOverview(page);
    await waitForPaint(page);
    await page.evaluate(() => {
      const canvas = document.querySelector<HTMLCanvasElement>('.timeline canvas')!;
      const counts: number[] = [];
      Object.assign(window, { counts });
      const countColors = () => {
        const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
        const colors = new Set<number>();
        for (let i = 0; i < data.length; i += 4 * 37) colors.add((data[i] << 16) | (data[i + 1] << 8) | data[i + 2]);
        counts.push(colors.size);
        // After all paint callbacks of this frame.
        void (document as TrackedDocument).pendingWork.nextFrame().then(countColors);
      };
      countColors();
    });
    for (const part of [0.3, 0.4, 0.5, 0.6, 0.7, 0.8]) await grow(part);
    const counts = await page.evaluate(() => (window as unknown as { counts: number[] }).counts);
    expect(counts.length).toBeGreaterThan(10);
    // The number of colors grows with the run. An empty timeline has only those of its labels and grid.
    expect(counts.filter((count, index) => index > 0 && count < counts[index - 1] / 2)).toEqual([]);
  });
});
