// Live traces on the timeline page: new lanes appear, the view follows or pauses, and selection and collapsed lanes are kept.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { tailRun } from '../../src/host/runFolder/tailRun.ts';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import type { RecordedRun } from '../../src/model/stored/recordedRun.ts';
import { LiveTrace } from '../../src/viewmodel/live/liveTrace.ts';
import { isThorough } from '../support/thorough.ts';
import { buildLivePage, openLive, timing } from './support/openLive.ts';
import { createUiFixture, type UiFixture, waitForPaint, windowText } from './support/openPage.ts';

/** Runs two async functions for two seconds, at least 100 times, and until the file `enough` exists, and starts a worker after one second. */
const program = `
import { existsSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
const sleep = (ms) => new Promise((resume) => setTimeout(resume, ms));
async function fetchPage(n) { await sleep(8); for (let i = 0; i < 2e5; i++); await sleep(4); return n; }
async function saveBatch(n) { await sleep(3); return n; }
const end = Date.now() + 2000;
setTimeout(() => new Worker(new URL('data:text/javascript,' + encodeURIComponent(
  "let n = 0; const timer = setInterval(() => { if (++n > 60) clearInterval(timer); }, 20);")), { name: 'parser' }), 1000);
for (let round = 0; round < 100 || Date.now() < end || !existsSync(new URL('enough', import.meta.url)); round++)
  await Promise.all([fetchPage(1), fetchPage(2), saveBatch(3)]);
async function hang() { await new Promise(() => {}); }
void hang();
`;

const screenshotFolder = process.env.LIVE_SHOTS;
async function takeScreenshot(page: Page, name: string): Promise<void> {
  if (screenshotFolder !== undefined) await page.screenshot({ path: join(screenshotFolder, `${name}.png`) });
}

describe('live timeline', () => {
  let fixture: UiFixture;
  let file: string;
  let trace: string;
  let run: RecordedRun;
  beforeAll(async () => {
    fixture = await createUiFixture();
    file = await buildLivePage(fixture.folder);
    await writeFile(join(fixture.folder, 'crawl.mjs'), program);
    trace = join(fixture.folder, 'crawl.ctrace');
  });
  afterAll(() => fixture.stop());

  it('shows the lanes of a running program, and later that it has ended, with its findings', async () => {
    const folder = `${trace}-run`;
    const stopFile = join(fixture.folder, 'enough');
    await rm(stopFile, { force: true });
    // Buffered recording writes many frames, which the other tests deliver in parts.
    const cliArguments = ['run', '--quiet', '--write-mode', 'buffered', '--out', trace, join(fixture.folder, 'crawl.mjs')];
    const traced = spawn(process.execPath, ['dist/cli.cjs', ...cliArguments]);
    const exited = once(traced, 'exit');
    onTestFinished(() => void traced.kill());
    while (!existsSync(join(folder, 'run.json'))) await new Promise((resume) => setTimeout(resume, 5));
    let live: LiveTrace | null = null;
    let firstFlushAtMs = 0;
    let startedAtMs = 0;
    const begun = new Promise<LiveTrace>((resolve) => {
      tailRun(folder, (update) => {
        if (update.kind === 'manifest') {
          startedAtMs = Date.parse(update.manifest.startedAt);
          live ??= new LiveTrace(update.manifest, timing);
          resolve(live);
        } else if (update.kind === 'frames') {
          firstFlushAtMs ||= Date.now();
          live?.push(update.segment, update.frames);
        } else if (update.kind === 'present') live?.observe(update.present);
        else if (update.kind === 'end') {
          if (update.how === 'gone') live?.endAs(readRecordedRun(trace));
          else if (update.manifest !== null) live?.end(update.manifest, update.cut);
        }
      });
    });
    const { page, pageErrors } = await openLive(fixture, file, await begun);
    await page.waitForSelector('[role=treeitem]');
    const lanesAtMs = Date.now();
    expect(traced.exitCode).toBeNull();
    await page.getByRole('treeitem', { name: /fetchPage/ }).waitFor();
    // The rows can be one update ahead of the status.
    await expect.poll(() => page.locator('.status .recording').textContent()).toMatch(/^recording \d.*s · [\d,]+ events$/);
    expect(await page.locator('[data-command=follow]').getAttribute('aria-pressed')).toBe('true');
    await takeScreenshot(page, '1-live');
    await page
      .getByRole('treeitem', { name: /parser/ })
      .first()
      .waitFor();
    expect(traced.exitCode).toBeNull();
    await takeScreenshot(page, '2-worker');
    await writeFile(stopFile, '');
    await exited;
    await page.locator('.status .recording').waitFor({ state: 'hidden' });
    await waitForPaint(page);
    expect(await page.locator('.status .counts').textContent()).toContain('2 threads');
    expect(await page.locator('[data-command=follow]').isVisible()).toBe(false);
    await page.getByRole('button', { name: 'hang never settled' }).first().waitFor();
    await takeScreenshot(page, '3-ended');
    const ages = (await page.evaluate(() => (window as unknown as { paints: { durationNs: number; atMs: number }[] }).paints))
      .map(({ durationNs, atMs }) => atMs - startedAtMs - durationNs / 1e6)
      .slice(1, -1)
      .sort((a, b) => a - b);
    const middle = ages[Math.floor(ages.length / 2)];
    console.log(
      `event to pixel: newest event ${ages[0].toFixed(0)}–${ages.at(-1)!.toFixed(0)} ms old when painted, median ${middle.toFixed(0)} ms, ${ages.length} updates; first lanes ${lanesAtMs - firstFlushAtMs} ms after the first flush was read, page start included`,
    );
    expect(ages.length).toBeGreaterThan(0);
    expect(pageErrors).toEqual([]);
    run = readRecordedRun(trace);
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
    await opened.page.waitForSelector('[role=treeitem]');
    const { page } = opened;
    const painted = () => page.evaluate(() => (window as unknown as { paints: unknown[] }).paints.length);
    return {
      ...opened,
      end: () => live.end(run.manifest, new Map()),
      async grow(to: number) {
        const before = await painted();
        push(to);
        while ((await painted()) === before) await new Promise((resume) => setTimeout(resume, 20));
        await waitForPaint(page);
      },
      push,
    };
  }

  if (isThorough)
    it('keeps selection, collapsed lanes and scroll position when new lanes appear', async () => {
      const { page, grow, pageErrors } = await openPartialRun(0.15);
      await page.locator('.timeline').focus();
      await page.waitForFunction(() => performance.getEntriesByName('timeline first frame').length > 0);
      await page.keyboard.press('ArrowDown');
      await page.waitForSelector('[data-page=selection] .headline');
      const facts = async () => [
        await page.locator('[data-page=selection] .headline').textContent(),
        await page.locator('.clock').textContent(),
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
        requestAnimationFrame(() => setTimeout(countColors));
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
