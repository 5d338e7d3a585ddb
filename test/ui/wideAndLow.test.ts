// A view of the size of VS Code's panel: findings above the lanes, details below them, and the two switches.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { record } from '../e2e/support/record.ts';
import { showOverview } from '../support/showOverview.ts';
import { createUiFixture, themeColor, timeoutMs, type UiFixture, waitForPaint } from './support/openPage.ts';

const viewport = { width: 1090, height: 440 };
let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.openSample({ viewport }));
  await page.locator('.first-findings').waitFor();
  await showOverview(page);
});
afterAll(() => fixture.stop());

const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
const pressed = () => expect.poll(() => page.locator('.toolbar .segments [aria-pressed=true]').allInnerTexts(), { timeout: timeoutMs });
const choose = (name: string) => page.locator('.toolbar').getByRole('button', { name, exact: true }).click();

async function openProgram(name: string, source: string): Promise<Page> {
  const file = join(fixture.folder, name);
  writeFileSync(file, source);
  const { trace } = await record([file], { node: process.execPath });
  return (await fixture.openTrace(trace, { viewport })).page;
}

it('findings are lines above the lanes, which have the whole width and most of the height', async () => {
  expect(await page.locator('.first-findings [data-link=source]').allInnerTexts()).toEqual(['crawler.ts:84', 'api.ts:18', 'crawler.ts:78']);
  const [lines, lanes] = [await boxOf('.finding-lines'), await boxOf('.lanes')];
  expect(lines.y + lines.height).toBeLessThan(lanes.y);
  expect(lanes.width).toBe(viewport.width);
  // The bound is for two findings, and the sample has a third.
  const thirdLine = await boxOf('.first-findings li >> nth=2');
  expect((lanes.height + thirdLine.height) / viewport.height).toBeGreaterThan(0.65);
});

it('a warning and an information have their own colors, in their lines and on their flags', async () => {
  const colors = [await themeColor(page, 'warning'), await themeColor(page, 'link')].map((color) => `rgb(${color.join(', ')})`);
  for (const place of ['.first-findings', '.flags']) {
    const numbers = page.locator(`${place} .finding-number`);
    expect([...new Set(await numbers.evaluateAll((all) => all.map((each) => getComputedStyle(each).borderColor)))]).toEqual(colors);
  }
});

it('a click on a finding selects it and moves no lane, and its details open below the lanes at full width', async () => {
  const before = await boxOf('.lanes');
  await page.getByRole('button', { name: '1. Warning: watchForChanges' }).click();
  await page.locator('.first-findings [aria-current]', { hasText: 'watchForChanges' }).waitFor();
  await page.locator('.details-summary', { hasText: /^Check the code that must call resolve/ }).waitFor();
  expect(await boxOf('.lanes')).toEqual(before);

  await page.getByRole('button', { name: 'Details', expanded: false }).press('Enter');
  await page.locator('.current-finding', { hasText: 'watchForChanges' }).waitFor();
  expect(await boxOf('.panel')).toMatchObject({ x: 0, width: viewport.width });
  await page.locator('.panel').press('v');
  await page.getByRole('button', { name: 'Details', expanded: false }).and(page.locator(':focus')).waitFor();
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

it('a tall view has its details beside the lanes, although they were closed in the low one', async () => {
  await page.setViewportSize({ width: 1090, height: 800 });
  await page.locator('.panel .findings').waitFor();
  expect(await page.locator('.finding-lines').isVisible()).toBe(false);
  await page.setViewportSize(viewport);
  await page.locator('.panel').waitFor({ state: 'hidden' });
});

it('one switch chooses among the three views, and one the axis of each', async () => {
  await pressed().toEqual(['Overview', 'Time']);
  await choose('Messages');
  await pressed().toEqual(['Messages', 'Steps']);
  await choose('Time');
  await pressed().toEqual(['Messages', 'Time']);
  await choose('Lanes');
  await pressed().toContain('Lanes');
  await choose('Overview');
  await pressed().toEqual(['Overview', 'Time']);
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
  expect(await lines.textContent()).toMatch(/GET \/\S+ · HTTP 503/);
  await server.locator('.table-note', { hasText: /^1 of / }).waitFor();
});

it('further findings are one click away, and similar names keep their ends', async () => {
  const names = ['Orders', 'Invoices', 'Addresses', 'Payments', 'Reviews'].map((end) => `loadAllOfTheCustomersFromTheDatabaseWith${end}`);
  const many = await openProgram(
    'many.mjs',
    names.map((name) => `async function ${name}() {\n  await new Promise(() => {});\n}\n${name}();`).join('\n'),
  );
  await many.getByRole('button', { name: '2 more' }).click();
  await many.locator('.panel:focus').waitFor();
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
  await stuck.locator('.first-findings').waitFor();
  await stuck.locator('.host-tools').evaluate((tools: HTMLElement) => {
    tools.hidden = false;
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
  await slow.locator('.first-findings', { hasText: 'one after another' }).waitFor();
  expect(await slow.locator('.verdict-line strong').innerText()).toMatch(/^[\d.]+\ss, /);
  await slow.getByRole('button', { name: 'Time', exact: true, pressed: true }).waitFor();
});
