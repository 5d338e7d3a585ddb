// The list of findings, which the timeline shows while nothing is selected.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

const program = `
process.on('unhandledRejection', () => {});
async function lock() { await new Promise(() => {}); }
async function save() { throw new TypeError('read-only'); }
async function main() { await lock(); }
void main();
void save();
`;

describe('findings', () => {
  let fixture: UiFixture;
  beforeAll(async () => {
    fixture = await createUiFixture();
  });
  afterAll(() => fixture.stop());

  it('are listed with severity, sentence and place, and lead to their evidence and back by keyboard', async () => {
    const file = join(fixture.folder, 'app.mjs');
    writeFileSync(file, program);
    execFileSync(process.execPath, ['dist/cli.cjs', 'run', '--quiet', '--out', `${file}.ctrace`, '--html', `${file}.html`, file]);
    const { page, pageErrors } = await fixture.openFile(`${file}.html`);
    const item = page.getByRole('button', { name: 'Warning: lock never settled' });
    await item.waitFor();
    // On a busy machine, there may be additional stalls.
    const texts = (await page.locator('.findings li').allInnerTexts()).filter((text) => !text.includes('blocked the event loop'));
    expect(texts.map((text) => text.replaceAll(/\s+/g, ' '))).toEqual([
      'Warning: Unhandled rejection in save: TypeError: read-only app.mjs:4 · Await the promise in a try block, or add a catch handler. Called from here: app.mjs:7',
      'Warning: lock never settled: it was still waiting when the program ended. app.mjs:3 · Make sure that the wait always ends, also after an error, or add a timeout. main is waiting for it here: app.mjs:5',
    ]);
    await item.focus();
    await page.keyboard.press('Enter');
    await page.locator('.headline', { hasText: 'lock has been waiting' }).waitFor();
    await page.keyboard.press('Escape');
    await item.waitFor();
    expect(await item.evaluate((element) => element === document.activeElement)).toBe(true);
    expect(pageErrors).toEqual([]);
  });

  it('"No findings" is shown and announced if there are none', async () => {
    const { page } = await fixture.openSynthetic();
    await page.getByRole('heading', { name: 'No findings' }).waitFor();
    expect(await page.locator('[role=status]').textContent()).toBe('No findings');
  });
});
