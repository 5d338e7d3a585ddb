// What a run opens on, in the page.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { createUiFixture, smallTrace, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;

beforeAll(async () => {
  fixture = await createUiFixture();
});

afterAll(() => fixture.stop());

it('a deadlock opens on its finding, and all lanes are one click away', async () => {
  const { page, pageErrors } = await fixture.openTrace(smallTrace, { opensOnFinding: true });
  await page.locator('.view.own-lanes').waitFor();
  await expect.poll(() => page.locator('.current-finding').textContent()).toMatch(/deadlock/i);
  await page.getByRole('button', { name: 'All lanes' }).click();
  await page.locator('.view:not(.own-lanes)').waitFor();
  expect(pageErrors).toEqual([]);
});

it('a finding does not move a view that the user has touched', async () => {
  const { page } = await fixture.openTrace(smallTrace);
  await page
    .getByText(/deadlock/i)
    .filter({ visible: true })
    .first()
    .waitFor();
  expect(await page.locator('.view.own-lanes').count()).toBe(0);
});
