// Opening the timeline page: its header and loading state, and its isolation from network and global scope.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { longRun } from '../support/generatedRuns.ts';
import { createUiFixture, type UiFixture, waitForPaint } from './support/openPage.ts';
import { openRunPage, release, sampleRun } from './support/openRunPage.ts';

describe('timeline page', () => {
  let fixture: UiFixture;
  beforeAll(async () => {
    fixture = await createUiFixture();
  });
  afterAll(() => fixture.stop());

  it('the header shows the program, how it ended, its duration and its counts', async () => {
    const { page } = await fixture.openSample();
    expect(await page.locator('.run-title').innerText()).toBe('crawler.ts');
    expect(await page.locator('.status').innerText()).toBe('ended normally · 1.75 s · 2 processes · 4 threads · 2,063 tasks');
  });

  it('makes no network requests and does not violate its content security policy', async () => {
    const { page, pageErrors, requests } = await fixture.openSample();
    await page.keyboard.press('ArrowDown');
    await page.waitForSelector('[data-page=selection]');
    await waitForPaint(page);
    expect({ pageErrors, requests }).toEqual({ pageErrors: [], requests: [] });
  });

  it('the content security policy blocks other scripts', async () => {
    const { page } = await fixture.openSample();
    const ran = await page.evaluate(async () => {
      const script = document.createElement('script');
      script.textContent = 'document.title = "owned"';
      document.head.append(script);
      await new Promise((done) => setTimeout(done, 50));
      return document.title;
    });
    expect(ran).not.toBe('owned');
  });

  it('adds nothing to the global scope', async () => {
    const { page } = await fixture.openSample();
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

  it('shows a progress bar and ignores input until the trace has been read', async () => {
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
    await page.keyboard.press('?');
    expect(await page.locator('dialog[open]').count()).toBe(1);
  });

  it.each([
    ['overview', sampleRun],
    ['rest', longRun(120)],
  ] as const)('nothing moves when the %s of a trace and its findings arrive', async (hold, run) => {
    const page = await openRunPage(fixture, run, { hold });
    await release(page);
    await page.locator('[data-page=run] .bars').waitFor();
    await waitForPaint(page);
    const moved = await page.evaluate(() => {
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
    expect(moved).toEqual([]);
  });
});
