// The controls of the Messages view for what it does not draw: empty replies, and the silence after the last message.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { makeFolder } from '../e2e/support/runs.ts';
import { openDetails } from '../support/openDetails.ts';
import { createUiFixture, timeoutMs, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

async function openMessagesOf(program: string) {
  const { trace } = await record(['--level=full', `nodes/${program}.mjs`], {
    node: process.execPath,
    out: `${makeFolder()}/${program}.ctrace`,
  });
  const { page } = await fixture.openTrace(trace, { viewport: { width: 1400, height: 800 } });
  await page.getByRole('button', { name: 'Messages', exact: true }).click();
  return page;
}

it('a button counts the empty replies, shows them, and hides them again', async () => {
  const page = await openMessagesOf('emptyReplies');
  const button = page.getByRole('button', { name: 'Acknowledgements (10)' });
  const shownCount = async (): Promise<number> => Number(/\d+/.exec(await page.getByRole('tab', { name: 'Messages' }).innerText()));
  await button.waitFor();
  const atFirst = await shownCount();
  await button.click();
  await expect.poll(shownCount, { timeout: timeoutMs }).toBe(atFirst + 10);
  expect(await button.getAttribute('aria-pressed')).toBe('true');
  await button.click();
  await expect.poll(shownCount, { timeout: timeoutMs }).toBe(atFirst);
});

it('the panel of a silent cluster lists where its nodes wait, and one click adds its launcher', async () => {
  const page = await openMessagesOf('droppedToken');
  await openDetails(page, 'messages');
  const waits = page.locator('.messages section', { hasText: 'No message in the last' }).getByRole('listitem');
  await expect.poll(() => waits.count(), { timeout: timeoutMs }).toBe(2);
  await page.getByRole('button', { name: 'Show the launcher droppedToken' }).click();
  await expect.poll(() => waits.count(), { timeout: timeoutMs }).toBe(3);
  expect(await waits.last().innerText()).toBe('droppedToken second waits at droppedToken.mjs:9');
});
