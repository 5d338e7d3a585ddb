// The section Meanwhile on the page of the run.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { storedRunsFolder } from '../support/recordingProject.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

let fixture: UiFixture;
beforeAll(async () => {
  fixture = await createUiFixture();
});
afterAll(() => fixture.stop());

/** The runs are those of `unit/recorded/meanwhile`. */
function storedRunOf(program: string): string {
  const folder = join(storedRunsFolder, 'meanwhile');
  const paths = readdirSync(folder).map((name) => join(folder, name));
  return paths.find((path) => loadTrace(path).trace.header.command.at(-1)!.endsWith(program))!;
}

it('the card of an error has its facts', async () => {
  const { page } = await fixture.openTrace(storedRunOf('endedStream.mjs'));
  await page
    .getByRole('region', { name: 'Findings' })
    .getByRole('button', { name: /not ready/ })
    .click();
  await expect.poll(() => page.locator('.current-finding').innerText()).toMatch(/Meanwhile\s+Another call closed the stream/);
});

it('a click on a fact draws the lanes of both calls', async () => {
  const { page, pageErrors } = await fixture.openTrace(storedRunOf('twoWorkers.mjs'));
  const section = page.getByRole('region', { name: 'Meanwhile' });
  await section.getByRole('button', { name: /DELETE jobs .* later DELETE jobs/ }).click();
  await expect.poll(() => page.getByRole('treeitem', { name: /work/ }).count()).toBe(2);
  expect(pageErrors).toEqual([]);
});
