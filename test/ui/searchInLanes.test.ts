// A search in the lanes of requests, and the way from its match to the whole flow.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { segmentsOfFlows } from '../support/drawnFlows.ts';
import { testManifest } from '../support/recordStream.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';
import { openRunPage } from './support/openRunPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

it('a search stays in Lanes and unfolds its match, whose link opens the whole flow', async () => {
  const requests = [1, 2].map((id) => ({ request: `POST /orders/${id}`, atMs: id * 10, sends: [id] }));
  const jobs = [1, 2].map((id) => ({ atMs: id * 100, takes: [id], prints: `charged order ${5 + id}` }));
  const manifest = { ...testManifest, ended: { atNs: 0, code: 0, signal: null } };
  const page = await openRunPage(fixture, { manifest, threads: segmentsOfFlows(requests, jobs) });
  const shownView = () => page.locator('.views [aria-pressed=true]').innerText();
  const request = (id: number) => page.getByRole('treeitem').filter({ hasText: `POST /orders/${id}` });

  await page.getByRole('combobox').fill('"order 7"');
  await page.getByRole('option').first().click();
  await request(2).and(page.locator('[aria-expanded=true]')).waitFor();
  expect([await shownView(), await request(1).getAttribute('aria-expanded')]).toEqual(['Lanes', 'false']);

  await page.locator('[data-page=selection] .lead', { hasText: 'part of the flow' }).getByRole('button').click();
  await request(1).waitFor({ state: 'detached' });
  await page.locator('.labels .row', { hasText: 'worker' }).first().waitFor();
  expect(await shownView()).toBe('Lanes');
});
