// Takes the picture of the README: records the sample program, opens its timeline in a browser, selects a wait and numbers what the README explains.

import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { ensureChromium } from './ensureChromium.mjs';

const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-pictures-'));
const page = join(folder, 'sample.html');
execFileSync(
  process.execPath,
  ['dist/cli.cjs', 'run', '--quiet', '--out', join(folder, 'sample.ctrace'), '--html', page, 'media/sample/crawler.ts'],
  { stdio: ['ignore', 'ignore', 'inherit'] },
);

/** Puts numbers next to a row, the selected wait in the middle of the timeline, a message below it, and the explanation of the wait. */
async function addNumbers(view) {
  const row = await view.getByText('fetchPage', { exact: true }).first().boundingBox();
  const lanes = await view.locator('canvas').first().boundingBox();
  const answer = await view
    .getByText(/^Why did it wait/)
    .first()
    .boundingBox();
  const middle = lanes.x + lanes.width / 2;
  const places = [
    [row.x - 34, row.y + row.height / 2],
    [middle, row.y + row.height / 2 - 22],
    [middle + lanes.width * 0.2, row.y + 150],
    [answer.x - 18, answer.y + answer.height / 2],
  ];
  await view.evaluate((positions) => {
    for (const [index, [x, y]] of positions.entries()) {
      const number = document.createElement('div');
      number.textContent = String(index + 1);
      number.style.cssText = `position:fixed;left:${x - 11}px;top:${y - 11}px;width:22px;height:22px;border-radius:11px;z-index:99;
        background:#ffd54a;color:#111;font:bold 13px/22px sans-serif;text-align:center;box-shadow:0 0 0 2px #111`;
      document.body.append(number);
    }
  }, places);
}

const browser = await chromium.launch({ executablePath: ensureChromium(), args: ['--no-sandbox', '--disable-gpu'] });
const context = await browser.newContext({ viewport: { width: 1400, height: 900 }, deviceScaleFactor: 1.5, colorScheme: 'dark' });
const view = await context.newPage();
await view.goto(pathToFileURL(page).href);
const search = view.getByRole('combobox').or(view.getByRole('searchbox')).first();
await search.fill('fetchPage kind:wait dur:>8ms');
await view.waitForTimeout(800);
await search.press('Enter');
await view.getByRole('button', { name: 'Clear the filter' }).click();
await view.locator('canvas').first().focus();
for (const key of ['f', 's', 's', 's']) {
  await view.keyboard.press(key);
  await view.waitForTimeout(300);
}
await view.waitForTimeout(500);
await addNumbers(view);
await view.screenshot({ path: 'media/timeline-dark.png' });
await browser.close();
