// The frame around the picture, at the size of VS Code's panel: the header, the line of findings, and the tabs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { chooseAxis } from '../support/pageMenus.ts';
import { showOverview } from '../support/showOverview.ts';
import { createUiFixture, themeColor, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';

const viewport = { width: 1090, height: 440 };
let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.openSample({ viewport }));
  await page.locator('.shown-finding').waitFor();
  await showOverview(page);
});
afterAll(() => fixture.stop());

const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
const pressed = () =>
  expect.poll(() => page.locator('.views [aria-pressed=true], .axis-choice:visible').allInnerTexts(), { timeout: timeoutMs });
const choose = (name: string) => page.locator('.toolbar').getByRole('button', { name, exact: true }).click();

async function openProgram(name: string, source: string): Promise<Page> {
  const file = join(fixture.folder, name);
  writeFileSync(file, source);
  const { trace } = await record([file], { node: process.execPath });
  return (await fixture.openTrace(trace, { viewport })).page;
}

it('the picture of each view has two thirds of a low panel, and the tabs are in sight', async ({ onTestFinished }) => {
  onTestFinished(() => page.setViewportSize(viewport));
  await page.setViewportSize({ width: 1280, height: 300 });
  for (const view of ['Messages', 'Lanes', 'Overview']) {
    await choose(view);
    await pressed().toContain(view);
    expect((await boxOf('.stage:visible')).height).toBeGreaterThanOrEqual(200);
    expect(await page.getByRole('tab').count()).toBe(view === 'Messages' ? 4 : 3);
  }
});

it('findings take one line, whose arrows lead to the others and move no lane', async () => {
  const { y } = await boxOf('.lanes');
  for (const [name, place, count] of [
    ['Next finding', 'api.ts:18', '2 of 3'],
    ['Next finding', 'crawler.ts:78', '3 of 3'],
    ['Next finding', 'crawler.ts:84', '1 of 3'],
  ]) {
    await page.getByRole('button', { name }).click();
    await page.locator('.shown-finding[aria-current]', { hasText: place }).waitFor();
    expect([await page.locator('.finding-arrows').innerText(), (await boxOf('.lanes')).y]).toEqual([count, y]);
  }
  await page.keyboard.press('Escape');
});

it('the minimap is there only while the view is zoomed, or beside the tab Time', async () => {
  const minimap = page.locator('.minimap');
  await page.locator('.timeline').press('0');
  await minimap.waitFor({ state: 'hidden' });
  await page.getByRole('tab', { name: 'Time' }).click();
  await minimap.waitFor();
  await page.getByRole('button', { name: 'Close the details' }).click();
  await minimap.waitFor({ state: 'hidden' });
  await page.locator('.timeline').press('w');
  await minimap.waitFor();
  await page.locator('.timeline').press('0');
});

it('a warning and an information have their own colors, in their list and on their flags', async () => {
  const colors = [await themeColor(page, 'warning'), await themeColor(page, 'link')].map((color) => `rgb(${color.join(', ')})`);
  for (const place of ['.findings', '.flags']) {
    const numbers = page.locator(`${place} .finding-number`);
    expect([...new Set(await numbers.evaluateAll((all) => all.map((each) => getComputedStyle(each).borderColor)))]).toEqual(colors);
  }
});

it('a click on a finding selects it and moves no lane, and its details open below the lanes at full width', async () => {
  const { y } = await boxOf('.lanes');
  await page.getByRole('button', { name: '1. Warning: watchForChanges' }).click();
  await page.locator('.shown-finding[aria-current]', { hasText: 'watchForChanges' }).waitFor();
  await page.locator('.details-summary', { hasText: /^Check the code that must call resolve/ }).waitFor();
  expect(await boxOf('.lanes')).toMatchObject({ y });

  await page.getByRole('button', { name: 'Explain' }).click();
  await page.locator('.current-finding', { hasText: 'watchForChanges' }).waitFor();
  expect(await boxOf('.panel')).toMatchObject({ x: 0, width: viewport.width });
  await page.locator('.panel').press('v');
  await page.getByRole('tab', { name: 'Selection' }).and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Escape');
});

it('either the details or the table are open below the lanes, and the table has five rows', async () => {
  const open = async () => [await page.locator('.panel').isVisible(), await page.locator('.table-panel').isVisible()];
  for (const key of ['v', 'q']) await page.locator('.timeline').press(key);
  expect(await open()).toEqual([false, true]);
  const [grid, fifthRow] = [await boxOf('.table-grid'), await boxOf('.table-body > [role=row] >> nth=4')];
  expect(fifthRow.y + fifthRow.height).toBeLessThanOrEqual(grid.y + grid.height);
  await page.keyboard.press('v');
  expect(await open()).toEqual([true, false]);
  await page.keyboard.press('v');
});

it('the details of a message start with its ends and its clock, without scrolling', async () => {
  await page.locator('.timeline').press('/');
  await page.getByRole('combobox').fill('kind:message');
  await page.getByRole('option').nth(5).click();
  await page.locator('.timeline').press('v');
  const names = page.locator('[data-page=selection] .properties dt');
  await expect
    .poll(async () => (await names.allTextContents()).slice(0, 3), { timeout: timeoutMs })
    .toEqual(['sent', 'received', expect.stringMatching(/^clock/)]);
  const clock = (await names.nth(2).boundingBox())!;
  expect(clock.y + clock.height).toBeLessThanOrEqual(viewport.height);
  for (const key of ['v', 'Escape', 'Escape']) await page.locator('.timeline').press(key);
});

it('one switch chooses among the three views, and the axis of each has its own choice', async () => {
  await pressed().toEqual(['Overview', 'Axis: time']);
  await choose('Messages');
  await pressed().toEqual(['Messages', 'Axis: steps']);
  await chooseAxis(page, 'Time');
  await pressed().toEqual(['Messages', 'Axis: time']);
  await choose('Lanes');
  await pressed().toContain('Lanes');
  await choose('Overview');
  await pressed().toEqual(['Overview', 'Axis: time']);
});

it('Messages has its search in the place of the other one, the same page Time, and the same summary', async () => {
  const frameOf = async () => {
    const summary = await page.locator('.details-bar:visible .details-summary').textContent();
    await page.getByRole('tab', { name: 'Time' }).click();
    const time = await page.getByRole('tabpanel', { name: 'Time' }).textContent();
    await page.getByRole('button', { name: 'Close the details' }).click();
    return { summary, time, search: await page.locator('.toolbar').getByRole('search').boundingBox() };
  };
  await page.locator('.timeline').press('Escape');
  await waitForPaint(page);
  const ofTimeline = await frameOf();
  for (const view of ['Messages', 'Overview']) {
    await choose(view);
    await waitForPaint(page);
    expect(await frameOf()).toEqual(ofTimeline);
  }
});

it('the header, the line of findings and the summary keep each number in one piece with its unit', async () => {
  const looseNumbers = await page.locator('.status, .shown-finding > .text, .details-summary > span').evaluateAll((lines) => {
    const isOnePiece = (part: Element): boolean => getComputedStyle(part).display === 'inline-block';
    const looseTexts = (node: Node): string[] => {
      if (node instanceof Text) return [node.data];
      return isOnePiece(node as Element) ? [] : [...node.childNodes].flatMap(looseTexts);
    };
    return lines.flatMap((line) => [...line.childNodes].flatMap(looseTexts)).filter((text) => /\d|^ m?s\b/.test(text));
  });
  expect(looseNumbers).toEqual([]);
});

it('the way back to all lanes has its whole label beside the table and the axis', async () => {
  const { page: own } = await fixture.openSample({ viewport: { width: 922, height: 440 } });
  await own.locator('.corner > button').evaluateAll((all: HTMLElement[]) => {
    for (const each of all) each.hidden = false;
  });
  const back = own.getByRole('button', { name: 'All lanes' });
  const [outer, label] = [(await back.boundingBox())!, (await back.locator('span').boundingBox())!];
  expect(label.y + label.height).toBeLessThanOrEqual(outer.y + outer.height);
  await own.close();
});

it('a run without findings has its verdict above the lanes, and its time below them', async () => {
  const clean = await openProgram('clean.mjs', `await new Promise((done) => setTimeout(done, 20));`);
  await clean.locator('.verdict-line strong', { hasText: /^No problems found/ }).waitFor();
  expect(await clean.locator('.details-summary').innerText()).toMatch(/\d\sm?s/);
});

it.each([
  ['no finding', ''],
  ['a warning', 'async function forgotten() { await new Promise(() => {}); }\nforgotten();'],
])('the failed requests of a run with %s are counted once above the lanes, and a click lists them', async (name, rest) => {
  const server = await openProgram(
    `${name.replace(' ', '-')}.mjs`,
    `import { createServer } from 'node:http';
    const server = createServer((request, response) => response.writeHead(request.url === '/3' ? 503 : 200).end());
    await new Promise((done) => server.listen(0, '127.0.0.1', done));
    await Promise.all(Array.from({ length: 10 }, (_, id) => fetch(\`http://127.0.0.1:\${server.address().port}/\${id}\`).then((r) => r.text())));
    server.close();
    ${rest}`,
  );
  const lines = server.locator('.finding-lines');
  await lines.getByRole('button', { name: '1 of 10 requests failed' }).click();
  expect((await lines.textContent()).match(/requests failed/g)).toHaveLength(1);
  expect(await lines.locator('.failed-requests').getAttribute('title')).toMatch(/GET \/\S+ · HTTP 503/);
  await server.locator('.table-note', { hasText: /^1 of / }).waitFor();
});

it('further findings are one click away, and similar names keep their ends', async () => {
  const names = ['Orders', 'Invoices', 'Addresses', 'Payments', 'Reviews'].map((end) => `loadAllOfTheCustomersFromTheDatabaseWith${end}`);
  const many = await openProgram(
    'many.mjs',
    names.map((name) => `async function ${name}() {\n  await new Promise(() => {});\n}\n${name}();`).join('\n'),
  );
  await many.getByRole('tab', { name: 'Findings' }).click();
  expect(await many.locator('.panel .findings > li').count()).toBe(5);
  await waitForPaint(many);
  const parts = many.locator('.labels .row', { hasText: 'Invoices' }).locator('.member > span');
  const cut = await parts.evaluateAll((all) => all.map((part) => [part.textContent, part.scrollWidth > part.clientWidth]));
  expect(cut).toEqual([
    ['loadAllOfTheCustomersFromTheDatabaseWith', true],
    ['Invoices', false],
  ]);
});

it('the name and the outcome are whole beside the commands of the editor, and an exit code does not hide a deadlock', async () => {
  const stuck = await openProgram(
    'library-server.mjs',
    'const a = (async () => { await null; await b; })();\nconst b = (async () => { await null; await a; })();\nawait a;',
  );
  await stuck.locator('.shown-finding').waitFor();
  await stuck.locator('.host-tools').evaluate((tools: HTMLElement) => {
    for (const each of tools.querySelectorAll('button')) each.hidden = each.ariaLabel === 'Stop' || each.ariaLabel === 'Restart';
  });
  const cut = await stuck
    .locator('.run-title, .status, .outcome, .toolbar .segments button')
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent));
  expect(cut).toEqual([]);
  expect(await stuck.locator('.status').innerText()).toMatch(/^errors found · [\d.]+\sm?s$/);
});

it('a slow script opens on the time axis, and its verdict says where the time went', async () => {
  const file = join(fixture.folder, 'report.mjs');
  const source = `import { setTimeout as delay } from 'node:timers/promises';
async function fetchSales(region) { await delay(150); return region; }
async function main() {
  const rows = [];
  for (let region = 0; region < 12; region++) rows.push(await fetchSales(region));
}
await main();`;
  writeFileSync(file, source);
  const { trace } = await record([file], { node: process.execPath });
  const slow = (await fixture.openTrace(trace, { viewport, opensOnFinding: true })).page;
  await slow.locator('.finding-arrows', { hasText: '1 finding' }).waitFor();
  expect(await slow.locator('.verdict-line strong').innerText()).toMatch(/^[\d.]+\ss, /);
  await slow.getByRole('button', { name: 'Axis: time' }).waitFor();
});

it('the header says how many tests have failed', async () => {
  const tests = await openProgram(
    'sums.test.mjs',
    `import test from 'node:test';
    for (const name of ['a', 'b', 'c']) test(name, () => { if (name === 'b') throw new Error('wrong'); });`,
  );
  await tests.locator('.shown-finding').waitFor();
  expect(await tests.locator('.status').innerText()).toMatch(/^1 of 3 tests failed · [\d.]+\sm?s$/);
});
