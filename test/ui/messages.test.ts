// The Messages view in the HTML file.

import { copyFileSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readRecordedRun } from '../../src/host/traces/readRecordedRun.ts';
import { record } from '../e2e/support/record.ts';
import { openDetails } from '../support/openDetails.ts';
import { isThorough } from '../support/thorough.ts';
import { createUiFixture, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';
import { openRunPage } from './support/openRunPage.ts';

let fixture: UiFixture;
let trace: string;
let page: Page;
let pageErrors: readonly string[];
beforeAll(async () => {
  [fixture, { trace }] = await Promise.all([
    createUiFixture(),
    record([resolve('test/fixtures/election.mjs')], { node: process.execPath }),
  ]);
  ({ page, pageErrors } = await fixture.openTrace(trace, { viewport: { width: 900, height: 500 } }));
  await openDetails(page, 'messages');
});
afterAll(() => fixture.stop());

const patient = { timeout: timeoutMs };
const headline = () => expect.poll(() => page.locator('.headline:visible').innerText(), patient);
const openTab = (name: string) => page.getByRole('tab', { name }).click();
const table = () => page.locator('.cut-table tbody tr').allInnerTexts();

async function find(text: string): Promise<void> {
  await page.keyboard.press('/');
  await page.getByRole('searchbox').fill(text);
  for (const key of ['Enter', 'Escape']) await page.keyboard.press(key);
}

async function savedSvg(): Promise<string> {
  await page.keyboard.press('Shift+E');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SVG' }).click()]);
  return readFileSync(await download.path(), 'utf8');
}

it('opens by itself at the crash, with all nodes in view and the routine folded', async () => {
  await headline().toBe('123 messages among 3 nodes, 1 not delivered');
  expect(await page.locator('.message-names li').allTextContents()).toEqual(['heartbeat 120', 'vote ✕ 1 / 2', 'voteReply 1']);
  await openTab('Messages 123');
  await page.getByRole('checkbox', { name: 'vote 1 not delivered / 2' }).waitFor();
  expect(await page.locator('.diagram').evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
  expect(await savedSvg()).toMatch(/^(?=.*>voteReply<)(?=.*>candidate · term 2<)(?=.*>\d+ messages<)(?=.*>&#60;i&#62;c&#60;\/i&#62;<)/s);
});

it('keys find an event and follow its causes, and a screen reader hears each', async () => {
  await find('not delivered');
  await headline().toBe('b sent vote to a');
  await page.locator('[aria-live]', { hasText: 'It was not delivered to a.' }).waitFor({ state: 'attached' });
  await page.keyboard.press('ArrowRight');
  await headline().toBe('b sent vote to <i>c</i>');
  await page.keyboard.press(']');
  await headline().toBe('<i>c</i> received vote from b');
  // No message has told c about the crash.
  expect((await table()).map((row) => row.replace(/\t\d+/, ''))).toEqual(['a\tleader\t1', 'b\tcandidate\t2', '<i>c</i>\tfollower\t1']);
  await page.keyboard.press('ArrowRight');
  await headline().toBe('<i>c</i> sent voteReply to b');
});

it('the selection stays in real time, without a name, and on the way to the timeline and back', async () => {
  await page.keyboard.press('Shift+R');
  await page.getByRole('button', { name: 'Axis: time' }).waitFor();
  await openTab('Messages');
  await page.getByRole('checkbox', { name: 'heartbeat' }).uncheck();
  await openTab('Selection');
  await expect.poll(table, patient).toEqual(['a\t0\tleader\t1', 'b\t3\tcandidate\t2', '<i>c</i>\t2\tfollower\t1']);
  await page.keyboard.press('t');
  await page.keyboard.press('v');
  await page.locator('[data-page=selection]:visible', { hasText: 'election.mjs:9' }).waitFor();
  await page.keyboard.press('t');
  expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');
  await headline().toBe('<i>c</i> sent voteReply to b');
  await page.getByRole('button', { name: 'a came back' }).click();
  await headline().toBe('a came back');
  expect(pageErrors).toEqual([]);
});

it('a link opens the same view: its axis, its hidden names and its selection', async () => {
  await page.evaluate(() => Object.assign(navigator.clipboard, { writeText: async (title: string) => Object.assign(document, { title }) }));
  await page.keyboard.press('Shift+E');
  await page.getByRole('button', { name: /link/i }).click();
  const link = await page.title();
  await page.goto('about:blank');
  await page.goto(link);
  await page.locator('.messages').getByRole('tab', { name: 'Selection', selected: true }).click();
  await headline().toBe('a came back');
  await page.getByRole('button', { name: 'Axis: time' }).waitFor();
  await openTab('Messages');
  expect(await page.getByRole('checkbox', { name: 'heartbeat' }).isChecked()).toBe(false);
  await openTab('Selection');
});

it('the pointer reaches the diagram: a click beside all events clears the selection', async () => {
  const diagram = page.locator('.diagram');
  await diagram.press('ArrowRight');
  const hint = page.getByText('Select an event to see its vector clock');
  await hint.waitFor({ state: 'hidden' });
  await diagram.locator('canvas').click({ position: { x: 2, y: 2 }, timeout: timeoutMs });
  await hint.waitFor();
});

it('a right click keeps the selection, and Escape closes the menu before it clears it', async () => {
  await page.getByRole('button', { name: 'a came back' }).click();
  await headline().toBe('a came back');
  await page.locator('.diagram canvas').click({ position: { x: 2, y: 2 }, button: 'right' });
  await page.getByRole('button', { name: 'More' }).click();
  await page.keyboard.press('Escape');
  await page.locator('#menu').waitFor({ state: 'hidden' });
  // Changes are made in order, so this one shows that none has cleared the selection.
  await changePanel();
  await headline().toBe('a came back');
  await page.keyboard.press('Escape');
});

it('the menu opens the legend of this view', async () => {
  await page.getByRole('button', { name: 'More' }).click();
  expect(await page.getByRole('button', { name: 'Hide idle lanes' }).count()).toBe(0);
  await page.getByRole('button', { name: 'Legend' }).click();
  expect(await page.getByRole('dialog', { name: 'Legend' }).textContent()).toContain('consistent cut');
  await page.keyboard.press('Escape');
});

it('one switch writes the clocks into the picture', async () => {
  await page.getByRole('combobox', { name: 'Clocks' }).selectOption('Vector');
  await waitForPaint(page);
  expect(await savedSvg()).toContain('>vector clock, in the order of the rows<');
  await page.keyboard.press('Escape');
});

it('a wheel that counts in pages pans by more than a few pixels', async () => {
  const earlier = page.getByRole('button', { name: 'Earlier events' });
  for (const key of ['0', 'w', 'w', 'Shift+a', 'Shift+a', 'Shift+a']) await page.keyboard.press(key);
  await earlier.waitFor({ state: 'hidden' });
  await page.locator('.diagram canvas').evaluate((canvas) => canvas.dispatchEvent(new WheelEvent('wheel', { deltaX: 3, deltaMode: 2 })));
  expect(await earlier.isVisible()).toBe(true);
});

async function changePanel(): Promise<void> {
  const toggle = page.locator('.messages [data-axis=logical]');
  const before = await toggle.getAttribute('aria-pressed');
  await page.keyboard.press('Shift+R');
  await expect.poll(() => toggle.getAttribute('aria-pressed'), patient).not.toBe(before);
}

it.each(['mouse', 'space bar'])('a button that is pressed with the %s while the panel changes gets its click', async (input) => {
  const button = page.getByRole('button', { name: 'a came back' });
  await (input === 'mouse' ? button.hover() : button.focus());
  await (input === 'mouse' ? page.mouse.down() : page.keyboard.down('Space'));
  await changePanel();
  if (input !== 'mouse') await page.mouse.move(5, 6);
  await (input === 'mouse' ? page.mouse.up() : page.keyboard.up('Space'));
  await headline().toBe('a came back');
  await page.keyboard.press('Escape');
  await page.getByText('Select an event to see its vector clock').waitFor();
});

it('a tapped button stays for its click, which comes in a later task', async () => {
  const button = await page.getByRole('button', { name: 'a came back' }).elementHandle();
  await button.dispatchEvent('pointerdown');
  await changePanel();
  const hasStayed = await button.evaluate((target) => {
    const later = new Promise((resolve) => setTimeout(() => resolve(target.isConnected), 20));
    target.dispatchEvent(new PointerEvent('pointerup', { pointerType: 'touch' }));
    return later;
  });
  expect(hasStayed).toBe(true);
  await button.waitForElementState('hidden');
});

it('the panel catches up when the page loses the focus while the space bar is down', async () => {
  const button = await page.getByRole('button', { name: 'a came back' }).elementHandle();
  await button.dispatchEvent('keydown', { key: ' ' });
  await changePanel();
  await page.evaluate(() => window.dispatchEvent(new Event('blur')));
  await button.waitForElementState('hidden');
});

it('the panel catches up when a pointer returns that was released outside the page', async () => {
  const button = await page.getByRole('button', { name: 'a came back' }).elementHandle();
  await button.dispatchEvent('pointerdown');
  await changePanel();
  await page.mouse.move(5, 5);
  await button.waitForElementState('hidden');
});

it('a paragraph of the panel does not continue in another column', async () => {
  const pieces = await page.locator('.page:visible').evaluate((panel) => {
    const note = panel.appendChild(Object.assign(document.createElement('p'), { textContent: 'A long note. '.repeat(200) }));
    panel.style.columns = '2';
    const { length } = note.getClientRects();
    panel.style.columns = '';
    note.remove();
    return length;
  });
  expect(pieces).toBe(1);
});

it('a chip of the strip leaves out the words that do not fit', async ({ onTestFinished }) => {
  onTestFinished(() => page.setViewportSize({ width: 900, height: 500 }));
  await page.setViewportSize({ width: 900, height: 700 });
  const chip = page.locator('.run-strip .highlight').first();
  const partsAt = (width: number) =>
    chip.evaluate((each: HTMLElement, pixels) => {
      each.style.width = `${pixels}px`;
      const { bottom } = each.getBoundingClientRect();
      return [...each.children].filter((part) => part.getBoundingClientRect().top < bottom - 1).map((part) => part.textContent);
    }, width);
  expect([await partsAt(6), await partsAt(30)]).toEqual([[], ['a']]);
});

it('PNG saves the picture', async () => {
  await page.keyboard.press('Shift+E');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'PNG' }).click()]);
  expect(readFileSync(await download.path(), 'latin1').slice(1, 4)).toBe('PNG');
});

it('a state with many fields loses no column', async () => {
  const { trace: wide } = await record([resolve('test/fixtures/wideState.mjs')], { node: process.execPath });
  // The fixture keeps a page for each name.
  const renamed = join(fixture.folder, 'wide.ctrace');
  copyFileSync(wide, renamed);
  const { page: view } = await fixture.openTrace(renamed, { viewport: { width: 1000, height: 860 } });
  await view.getByRole('button', { name: 'Messages', exact: true }).click();
  await view.locator('.message-names', { hasText: 'vote' }).waitFor({ state: 'attached' });
  await view.getByRole('searchbox').fill('vote');
  await view.keyboard.press('Enter');
  await view.getByRole('columnheader', { name: 'snapshotIndex' }).waitFor();
  const boxes = await view.locator('.cut-table thead th').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  expect(boxes.filter(({ right, height }) => right > 1000 || height > 24)).toEqual([]);
  await view.close();
});

if (isThorough)
  it.each(['es', 'pt-br'])('fits into a narrow window in %s', async (language) => {
    const texts = JSON.parse(readFileSync(`l10n/bundle.l10n.${language}.json`, 'utf8'));
    const translated = await openRunPage(fixture, readRecordedRun(trace), { language, texts });
    await translated.setViewportSize({ width: 360, height: 640 });
    await translated.getByRole('button', { name: texts['Axis: steps'] }).waitFor();
    const ends = await translated.locator('.messages button').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().right));
    expect(Math.max(...ends)).toBeLessThanOrEqual(360);
  });

it('the panel lists the changes of state, and shows the options for the values that are ticked', async () => {
  const ended = await record(['peers.ts', 'variable', 'data'], { node: process.execPath, cwd: resolve('test/programs/nodes/spelled') });
  const { page: own } = await fixture.openTrace(ended.trace, { viewport: { width: 1200, height: 700 } });
  await openDetails(own, 'messages');
  const options = () => expect.poll(() => own.locator('.next-run code').innerText(), patient);
  await options().toBe('--message-fields count,isSure --node-state x,count');
  await own.getByRole('checkbox', { name: 'count on the rows' }).uncheck();
  await options().toBe('--message-fields count,isSure');
  await own.getByRole('button', { name: 'peers 1: candidate → leader' }).click();
  await own.getByText('peers.ts:41').waitFor();
});
