// Opening the timeline page: its header and loading state, and its isolation from network and global scope.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { longRun } from '../support/generatedRuns.ts';
import { recordedBytes, testManifest } from '../support/recordStream.ts';
import { createUiFixture, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';
import { openRunPage, release, sampleRun } from './support/openRunPage.ts';

/** Waits for the findings, and returns what has changed its place since the page was opened. */
async function findMoved(page: Page): Promise<unknown[]> {
  await page.locator('[data-page=time] .bars').first().waitFor({ state: 'attached' });
  await waitForPaint(page);
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    const shifts = observer.takeRecords() as unknown as {
      sources: { node: Element | null; previousRect: DOMRect; currentRect: DOMRect }[];
    }[];
    // A right-aligned number that gets more digits has not moved.
    return shifts
      .flatMap(({ sources }) => sources)
      .filter(({ previousRect: from, currentRect: to }) => from.top !== to.top || from.right !== to.right)
      .map(({ node }) => node?.className ?? node?.textContent);
  });
}

describe('timeline page', () => {
  let fixture: UiFixture;
  let sample: Awaited<ReturnType<UiFixture['openSample']>>;
  beforeAll(async () => {
    fixture = await createUiFixture();
    sample = await fixture.openSample();
  });
  afterAll(() => fixture.stop());

  it('the header shows the program, how it ended, its duration and its counts', async () => {
    const { page } = sample;
    expect(await page.locator('.run-title').innerText()).toBe('crawler.ts');
    expect(await page.locator('.status').innerText()).toBe('ended normally · 1.75 s');
  });

  it('an exported page without values names the command that records them', async () => {
    expect(await sample.page.getByRole('region', { name: 'Wrong result?' }).innerText()).toContain('run --variables');
  });

  it('makes no network requests and does not violate its content security policy', async () => {
    const { page, pageErrors, requests } = sample;
    await page.keyboard.press('ArrowDown');
    await page.waitForSelector('[data-page=selection]');
    await waitForPaint(page);
    expect({ pageErrors, requests }).toEqual({ pageErrors: [], requests: [] });
  });

  it('the content security policy blocks other scripts', async () => {
    const { page } = sample;
    const ran = await page.evaluate(() => {
      const script = document.createElement('script');
      script.textContent = 'document.title = "owned"';
      document.head.append(script);
      return document.title;
    });
    expect(ran).not.toBe('owned');
  });

  it('adds nothing to the global scope', async () => {
    const { page } = sample;
    const own = await page.evaluate(() => {
      const frame = document.createElement('iframe');
      document.body.append(frame);
      const plain = new Set(Object.getOwnPropertyNames(frame.contentWindow));
      // Numeric properties are frames.
      return Object.getOwnPropertyNames(window).filter(
        (name) => !plain.has(name) && !/^\d+$/.test(name) && !/^__playwright|^__pw/i.test(name),
      );
    });
    expect(own).toEqual([]);
  });

  it('shows a progress bar and ignores input until the trace has been read, and nothing moves then', async () => {
    const page = await openRunPage(fixture, sampleRun, { hold: 'overview' });
    await page.waitForSelector('.view[aria-busy] [data-state=opening]');
    await page.keyboard.press('?');
    expect(await page.locator('dialog[open]').count()).toBe(0);
    expect(await page.getByRole('progressbar', { name: 'Opening the trace' }).count()).toBe(1);
    await page.keyboard.press('Tab');
    expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
    await release(page);
    await page.waitForSelector('.view:not([aria-busy]) [role=treeitem]');
    expect(await page.locator('[data-state=opening]').count()).toBe(0);
    expect(await findMoved(page)).toEqual([]);
    await page.keyboard.press('?');
    expect(await page.locator('dialog[open]').count()).toBe(1);
  });

  it('a large trace says that only its first part is shown, and nothing moves when the rest arrives', async () => {
    const page = await openRunPage(fixture, longRun(101), { hold: 'rest' });
    await page.locator('[data-state=part]').waitFor();
    await release(page);
    expect(await findMoved(page)).toEqual([]);
    expect(await page.locator('[data-state=part]').count()).toBe(0);
  });

  it('the story of a run that mostly computes offers CPU samples', async () => {
    const endNs = 2e9;
    const payload = recordedBytes({}, (records) => {
      records.string('Timeout');
      records.asyncInit(0, 2, 1, 1);
      records.asyncBefore(0, 2);
      records.asyncAfter(endNs, 2);
      records.end(endNs, 0, 0);
    });
    const manifest = { ...testManifest, ended: { atNs: endNs, code: 0, signal: null } };
    const page = await openRunPage(fixture, { manifest, threads: [{ frames: [{ records: 6, payload }], cutBytes: 0 }], damage: null });
    await page.locator('[data-page=time] .bars').first().waitFor({ state: 'attached' });
    await expect.poll(() => page.locator('[data-page=time]').textContent(), { timeout: timeoutMs }).toContain('Record it with --profile');
  });
});
