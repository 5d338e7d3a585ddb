// Opens a timeline page for a live trace that grows in the test, and connects the two.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import type { Timing } from '../../../src/viewmodel/live/changeNotifier.ts';
import type { LiveTrace } from '../../../src/viewmodel/live/liveTrace.ts';
import { serve } from '../../../src/viewmodel/serve.ts';
import type { UiFixture } from './openPage.ts';
import { writeOnce } from './writeOnce.ts';

interface Builder {
  buildTimeline(parts: { readonly entry: string; readonly worker: string | null; readonly outfile: string }): Promise<void>;
}

export const timing: Timing = {
  nowMs: () => performance.now(),
  later: (delayMs, work) => void setTimeout(work, delayMs),
  pause: () => new Promise((resume) => setImmediate(resume)),
};

export interface OpenLivePage {
  readonly page: Page;
  readonly pageErrors: readonly string[];
}

/** Builds the page. Call it before measuring, because it takes seconds. */
export async function buildLivePage(folder: string): Promise<string> {
  const { buildTimeline } = (await import(new URL('../../../scripts/building/buildWebview.mjs', import.meta.url).href)) as Builder;
  const file = join(folder, 'live.html');
  const entry = 'test/ui/support/liveEntry.ts';
  await writeOnce(entry, file, () => buildTimeline({ entry, worker: null, outfile: file }));
  return file;
}

export async function openLive(fixture: UiFixture, file: string, live: LiveTrace, options = {}): Promise<OpenLivePage> {
  const { page, pageErrors } = await fixture.newPage({ viewport: { width: 1000, height: 860 }, ...options });
  let deliver: (message: unknown) => void = () => undefined;
  serve(
    {
      post: (message) =>
        void page
          .evaluate((data) => (window as unknown as { deliver(message: unknown): void }).deliver(data), message)
          .catch(() => undefined),
      listen: (listener) => {
        deliver = listener;
      },
    },
    async () => live.open(),
  );
  // Playwright can't pass ArrayBuffers, so replace the empty one that `open` expects.
  await page.exposeFunction('sendToTest', (message: { readonly method: string }) =>
    deliver(message.method === 'open' ? { ...message, parameters: [new ArrayBuffer(0)] } : message),
  );
  await page.goto(pathToFileURL(file).href);
  await page.waitForSelector('.view:not([aria-busy])');
  return { page, pageErrors };
}
