// What is left on the page of the run, at the time under the pointer, and the history of a line.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

it('an entry has its history, and the list can follow the pointer or the selection', async () => {
  const { page, pageErrors } = await fixture.openTrace(storedPathOf('listeners-pile-up/example.ts'));
  const left = page.getByRole('region', { name: 'Still waiting or open at the end' });
  await expect.poll(() => left.innerText()).toContain('40 listeners for "abort" on AbortSignal are left');
  await left.getByText('History', { exact: true }).click();
  await expect.poll(() => left.innerText()).toContain('listener number 32 was added, in lookup');
  await left.getByRole('button', { name: 'Show for the time under the pointer' }).click();
  await page.locator('.timeline').hover();
  await page
    .getByRole('region', { name: /^Waiting or open at \d/ })
    .getByRole('button', { name: 'Show for the end' })
    .click();
  await left.getByRole('button', { name: /^40 listeners/ }).click();
  await page.getByText(/^Waiting or open at \d/).click();
  await expect.poll(() => page.locator('[data-lazy="moment"]').innerText()).not.toBe('');
  expect(pageErrors).toEqual([]);
});
