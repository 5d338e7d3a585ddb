// The lanes of a live server in the page: the latest requests stay in view, and the user's place is kept.

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { LiveTrace } from '../../src/viewmodel/live/liveTrace.ts';
import { recordedBytes, testManifest } from '../support/recordStream.ts';
import { declareServer, serve } from '../support/servedRequests.ts';
import { buildLivePage, openLive, timing } from './support/openLive.ts';
import { createUiFixture, type UiFixture, waitForPaint } from './support/openPage.ts';

let fixture: UiFixture;
let file: string;

beforeAll(async () => {
  fixture = await createUiFixture();
  file = await buildLivePage(fixture.folder);
});

afterAll(() => fixture.stop());

/** Each process of this server has handled 60 requests, one every second. */
async function openServer() {
  const live = new LiveTrace(testManifest, timing);
  let processes = 0;
  const addProcess = (): void => {
    const first = 60 * processes++ + 1;
    const payload = recordedBytes({ pid: processes }, (records) => {
      declareServer(records);
      for (let id = first; id < first + 60; id++) serve(records, { id, atMs: id * 1000, calls: Array(3).fill(['itemsOf', 2]) });
    });
    live.push(String(processes), [{ payload }]);
  };
  addProcess();
  const { page, pageErrors } = await openLive(fixture, file, live);
  onTestFinished(async () => {
    await page.close();
    expect(pageErrors).toEqual([]);
  });
  const lane = (id: number) => page.getByRole('treeitem', { name: `GET /${id} 200 7.00 ms`, exact: true });
  const grow = async (): Promise<void> => {
    addProcess();
    await page.getByRole('button', { name: `${60 * processes} requests` }).waitFor();
    await waitForPaint(page);
  };
  return { page, lane, grow };
}

it('keeps the latest requests in view, until the user selects one', async () => {
  const { lane, grow } = await openServer();
  await lane(60).waitFor();
  await grow();
  await lane(120).waitFor();
  await lane(118).click();
  await expect.poll(() => lane(118).getAttribute('aria-selected')).toBe('true');
  const { y } = await lane(118).boundingBox();
  for (let count = 0; count < 3; count++) await grow();
  expect([(await lane(118).boundingBox()).y, await lane(118).getAttribute('aria-selected')]).toEqual([y, 'true']);
});

it('unfolds a request by keyboard, and tells a screen reader its state', async () => {
  const { page, lane } = await openServer();
  expect(await lane(50).getAttribute('aria-expanded')).toBe('false');
  await lane(50).press('ArrowRight');
  const equal = page.getByRole('treeitem', { name: /^3 × itemsOf/ });
  expect([await equal.getAttribute('aria-level'), await lane(50).getAttribute('aria-expanded')]).toEqual(['3', 'true']);
  await page.keyboard.press('ArrowDown');
  expect(await page.locator('.labels .row:focus').textContent()).toMatch(/^handle/);
});
