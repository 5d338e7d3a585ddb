// The routes of a server on the page of the run, and the calls of a selected request.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

it('a route leads to its slowest request, and from there to one of its calls', async () => {
  const { page, pageErrors } = await fixture.openTrace(storedPathOf('slow-await/request.ts'));
  await page.getByRole('tab', { name: 'Time' }).click();
  const routes = page.getByRole('region', { name: 'Routes' });
  await expect.poll(() => routes.innerText()).toMatch(/GET \/report\s+1\s.*\d+% waiting for timers in query/s);
  await routes.getByRole('button', { name: 'GET /report' }).click();
  await page.getByRole('button', { name: 'All lanes' }).waitFor();
  const calls = page.getByRole('region', { name: 'Its calls' }).getByRole('listitem');
  const rows = () => calls.evaluateAll((items) => items.map((item) => `${item.ariaLevel} ${item.querySelector('button')?.textContent}`));
  await expect.poll(rows).toEqual(['1 report', '2 query', '3 sleep', '2 query', '3 sleep']);
  await calls.nth(3).getByRole('button', { name: 'query' }).click();
  await page.getByRole('heading', { name: /^query #2/ }).waitFor();
  expect(pageErrors).toEqual([]);
});
