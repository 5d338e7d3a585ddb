// A long run, of which one excerpt is loaded at a time: links, notes and the filter lead across excerpts.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { codeOf, transports } from '../../src/model/vocabulary.ts';
import { runOfWorkers } from '../support/generatedRuns.ts';
import { createUiFixture, timeoutMs, type UiFixture } from './support/openPage.ts';
import { openRunPage } from './support/openRunPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

const [firstPart, lastPart] = ['from 0 s to 199 ns', 'from 399 ns to 600 ns'];
const poll = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: timeoutMs });
const loaded = (page: Page, hasText: string): Promise<void> => page.locator('.notice', { hasText }).waitFor();
const selectionOf = (page: Page): Promise<string[]> => page.locator('[data-page=selection] .page-heading').allTextContents();

async function openAndSelect(): Promise<Page> {
  const page = await openRunPage(fixture, runOfWorkers(6), { maxRecords: 25 });
  await page.getByRole('combobox').fill('kind:task f');
  await page.keyboard.press('Enter');
  await page.locator('[data-page=selection]').waitFor();
  return page;
}

async function goToStart(page: Page): Promise<void> {
  for (const key of ['w', 'w', 'w', 'Home']) await page.locator('.minimap .window').press(key);
  await loaded(page, firstPart);
}

it('the filter applies to the next excerpt, and a note leads back to its item', async () => {
  const page = await openAndSelect();
  const selection = await selectionOf(page);
  await page.locator('.timeline').press('Shift+M');
  await page.getByRole('textbox', { name: 'Note' }).fill('slow');
  await page.keyboard.press('Enter');
  await goToStart(page);
  await page.getByRole('combobox').press('Enter');
  await poll(() => selectionOf(page)).toEqual([expect.stringMatching(/at 1\d+ ns/)]);
  await page.locator('.notes .link').click();
  await poll(() => selectionOf(page)).toEqual(selection);
  await loaded(page, lastPart);
});

it('a link to the whole run loads the excerpt of its selection', async () => {
  const page = await openAndSelect();
  const selection = await selectionOf(page);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  for (const key of ['0', 'Shift+E']) await page.locator('.timeline').press(key);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await goToStart(page);
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await poll(() => selectionOf(page)).toEqual(selection);
  await loaded(page, lastPart);
});

it('both searches and the Messages view say that they cover only the loaded part', async () => {
  const page = await openRunPage(fixture, runOfWorkers(6), { maxRecords: 25 });
  await page.getByRole('combobox').fill('absent');
  const notes = (): Promise<string[]> => page.locator('.results .note').allTextContents();
  await poll(notes).toEqual(['Only the loaded part of this run was searched.', 'No results found for “absent”.']);

  await page.getByRole('combobox').fill('');
  await page.locator('.timeline').press('t');
  await poll(() => page.locator('.messages .panel').innerText()).toContain(`Only the part ${lastPart} of this long run is loaded.`);
  expect(await page.locator('.run-strip').textContent()).toBe('Loaded part');
  await page.getByRole('searchbox').fill('absent');
  await page.keyboard.press('Enter');
  await poll(() => page.locator('.toast').allTextContents()).toEqual(['No event in the loaded part of this run matches absent']);
});

it('the Messages view forgets the events of the previous excerpt', async () => {
  const run = runOfWorkers(6, (records, startNs) => {
    // The first worker of each excerpt sends a message to the second.
    const isFirst = startNs % 200 === 0;
    records.endpoint(codeOf(transports, 'messagePort'), `0.${Math.floor(startNs / 200)}${isFirst ? 'a' : 'b'}`);
    if (isFirst) records.send(startNs + 30, 1, 4, []);
    else records.receive(startNs + 30, 1, 4, []);
  });
  const page = await openRunPage(fixture, run, { maxRecords: 25 });
  const headline = (): Promise<string> => page.locator('.messages .headline').innerText();
  await page.locator('.timeline').press('t');
  await poll(headline).toContain('1 message');
  await page.locator('.diagram').press('ArrowRight');
  await poll(headline).toContain('sent');
  await page.locator('.diagram').press('t');
  await page.locator('[data-page=selection] .page-heading').waitFor();

  await goToStart(page);
  await page.locator('.timeline').press('t');
  await poll(headline).toContain('1 message');
});
