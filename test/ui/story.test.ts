// The story of a run in the view: the tabs of the panel, findings with their flags, and the bands of the minimap.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { storedPathOf } from '../support/storedRuleTraces.ts';
import { type Color, createUiFixture, isNear, themeColor, type UiFixture, waitForPaint } from './support/openPage.ts';

let fixture: UiFixture;
let page: Page;
let pageErrors: readonly string[];
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page, pageErrors } = await fixture.openSample({ viewport: { width: 1400, height: 1300 } }));
  await page.locator('.page-heading', { hasText: /^3 findings.*went into/ }).waitFor();
});
afterEach(async () => {
  await page.locator('.timeline').press('Escape');
  await page.keyboard.press('0');
  await openTab('Findings');
  await waitForPaint(page);
  expect(pageErrors).toEqual([]);
});
afterAll(() => fixture.stop());

const openTab = (name: string): Promise<void> => page.getByRole('tab', { name }).click();
const waitForCard = (hasText: RegExp): Promise<void> => page.locator('.current-finding', { hasText }).waitFor();

/** Positions on the sample's critical path, as fractions of the minimap's width. */
const [mainRuns, nodeStarts] = [0.9, 0.03];

function pathColor(fraction: number): Promise<Color> {
  return page.locator('.minimap canvas').evaluate((canvas: HTMLCanvasElement, x) => {
    const [red, green, blue] = canvas.getContext('2d')!.getImageData(canvas.width * x, canvas.height * 0.84, 1, 1).data;
    return [red, green, blue] as const;
  }, fraction);
}

it('a finding leads to its evidence and back by keyboard, and keeps its line and advice in sight', async () => {
  const item = page.locator('.panel').getByRole('button', { name: '1. Warning: watchForChanges never settled' });
  await item.press('Enter');
  await waitForCard(/never settled.*crawler\.ts:84 Check the code that must call resolve or reject/);
  expect((await page.locator('.panel').innerText()).match(/never settled: it was/g)).toHaveLength(1);
  await page.keyboard.press('Escape');
  await item.and(page.locator(':focus')).waitFor();
});

it('the first tab counts the findings, and does not list the wait of one again', async () => {
  expect(await page.getByRole('tab', { selected: true }).textContent()).toBe('Findings 3');
  expect((await page.locator('.panel').textContent())!.match(/watchForChanges/g)).toHaveLength(1);
});

it('the selected tab controls the page that is shown', async () => {
  const shown = await page.getByRole('tabpanel', { name: 'Findings' }).getAttribute('id');
  expect(await page.getByRole('tab', { selected: true }).getAttribute('aria-controls')).toBe(shown);
});

it('the arrow keys change the tab and keep the selection, whose finding leads back to it', async () => {
  const item = page.locator('.panel').getByRole('button', { name: '1. Warning' });
  await item.click();
  await page.getByRole('tab', { name: 'Selection', selected: true }).press('ArrowRight');
  expect(await page.getByRole('tab', { name: 'Selection' }).isEnabled()).toBe(true);
  await item.click();
  await waitForCard(/never settled/);
});

it('a flag selects the finding with its number, and N and Shift+N continue from there', async () => {
  await page.locator('.flags').getByText('3').click();
  await waitForCard(/^3rankPages blocked/);
  await page.keyboard.press('n');
  await waitForCard(/^1watchForChanges/);
  await page.keyboard.press('Shift+N');
  await waitForCard(/^3rankPages blocked/);
});

it('Enter goes to the line of the finding, which its card names once', async () => {
  await page.locator('.flags').getByText('3').click();
  await waitForCard(/^3rankPages blocked/);
  await page.locator('.timeline').press('Enter');
  expect.soft(await page.locator('.toast', { hasText: 'crawler.ts' }).textContent()).toContain('crawler.ts:78');
  expect(await page.locator('.current-finding').getByText('crawler.ts:78').count()).toBe(1);
});

it('the chain of a wait separates the steps before the wait', async () => {
  await openTab('Time');
  await page.getByRole('button', { name: 'renderPage waited for a timer' }).dispatchEvent('click');
  await page.locator('.chain [aria-current] + li', { hasText: 'Before the wait' }).waitFor();
});

it('the critical path is solid only where code ran, and fades while the pointer is on the bar of another part', async () => {
  const solid = await themeColor(page, 'hue-0');
  expect(isNear(await pathColor(mainRuns), solid)).toBe(true);
  expect(isNear(await pathColor(nodeStarts), solid)).toBe(false);
  await openTab('Time');
  await page.getByRole('button', { name: 'renderPage waited for a timer' }).hover();
  expect(isNear(await pathColor(mainRuns), solid)).toBe(false);
});

it('a step of the critical path has a hover card, and is selected by a click or by arrow keys', async () => {
  await openTab('Time');
  const { width, height } = (await page.locator('.minimap').boundingBox())!;
  const position = { x: width * mainRuns, y: height * 0.75 };
  await page.locator('.minimap').hover({ position });
  await page.locator('.step-card', { hasText: /rankPages ran.*crawler\.ts:\d+/ }).waitFor();
  await page.locator('.minimap').click({ position });
  await page.locator('[data-page=selection] .headline', { hasText: /^main/ }).waitFor();
  await page.keyboard.press('Shift+ArrowDown');
  await page.locator('[data-page=selection] .headline', { hasText: /top-level|load/i }).waitFor();
});

it('the graph of messages is also a list', async () => {
  await openTab('Time');
  await page.getByText('Show as a list').press('Enter');
  await page.getByText('34 messages from crawler.ts to api.ts').waitFor();
});

it('a run without findings says so, and shows its last output with words', async () => {
  const file = join(fixture.folder, 'app.mjs');
  writeFileSync(file, `console.log('first'); console.log('done'); console.log('---');`);
  const opened = await fixture.openTrace((await record([file], { node: process.execPath })).trace);
  await opened.page.locator('[role=status]', { hasText: /No problems found$/ }).waitFor({ state: 'attached' });
  expect(await opened.page.locator('.last-output').textContent()).toBe('Last output: “done”');
});

it('a deadlock is drawn as its cycle, whose lines the finding does not list again', async () => {
  const opened = await fixture.openTrace(storedPathOf('deadlock/example.ts'));
  await opened.page.locator('.panel').getByRole('button', { name: '1. Error: Deadlock' }).click();
  const card = opened.page.locator('.current-finding');
  await card.locator('.cycle').waitFor();
  expect((await card.locator('.cycle li').allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' '))).toEqual([
    'order holds stock example.ts:8 stock.acquire() wants prices example.ts:9 prices.acquire()',
    'reprice holds prices example.ts:15 prices.acquire() wants stock example.ts:16 stock.acquire()',
  ]);
  expect(await card.innerText()).not.toContain('holds the resource');
  await opened.page.close();
});

it('the header of a deadlock with the exit code 0 has no check mark', async () => {
  const file = join(fixture.folder, 'stuck.mjs');
  writeFileSync(file, 'const a = (async () => { await null; await b; })();\nconst b = (async () => { await null; await a; })();');
  const opened = await fixture.openTrace((await record([file], { node: process.execPath })).trace);
  await opened.page.getByRole('heading', { name: 'The program ran into a deadlock' }).waitFor();
  expect(await opened.page.locator('.status .outcome').textContent()).toBe('errors found');
  expect(await opened.page.locator('.status .icon-error').count()).toBe(1);
});
