// Progressive loading: a large trace first shows its first part, then the complete timeline.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createUiFixture, type UiFixture } from '../../ui/support/openPage.ts';

const calls = 60_000;
/** Runs in the page before its first script, and logs whether it shows a partial or a complete trace. */
const observeLoading = (): void => {
  const loadingStates: string[] = [];
  Object.assign(window, { loadingStates });
  const note = (what: string): void => {
    if (loadingStates.at(-1) !== what) loadingStates.push(what);
  };
  new MutationObserver(() => {
    if (document.querySelector('[data-state=part]') !== null) note('part');
    else if (document.querySelector('.status .counts')?.textContent) note('whole');
  }).observe(document, { subtree: true, childList: true, characterData: true });
};

let fixture: UiFixture;
let file: string;
beforeAll(async () => {
  fixture = await createUiFixture();
  const program = join(fixture.folder, 'long.mjs');
  writeFileSync(program, `async function step() { await null; }\nfor (let call = 0; call < ${calls}; call++) await step();\n`);
  file = join(fixture.folder, 'long.html');
  await promisify(execFile)(process.execPath, [
    'dist/cli.cjs',
    'run',
    '--quiet',
    '--out',
    join(fixture.folder, 'long.ctrace'),
    '--html',
    file,
    program,
  ]);
}, 60_000);
afterAll(() => fixture.stop());

it('a large trace shows its first part with a banner, then the complete timeline', async () => {
  const { page } = await fixture.newPage();
  await page.addInitScript(observeLoading);
  await page.goto(`file://${file}`);
  await page.waitForFunction(() => performance.getEntriesByName('timeline indexed').length > 0);
  expect(await page.evaluate(() => (window as unknown as { loadingStates: string[] }).loadingStates)).toEqual(['part', 'whole']);
  await page.locator('.labels .row', { hasText: `×${calls.toLocaleString('en')}` }).waitFor();
  const names = await page.evaluate(() => performance.getEntries().map(({ name }) => name));
  expect(names.filter((name) => name.startsWith('timeline '))).toEqual(
    expect.arrayContaining(['timeline first frame', 'timeline sharp', 'timeline indexed']),
  );
});
