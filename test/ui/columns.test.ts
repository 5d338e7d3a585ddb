// The columns of strips: few drawing calls, and sharp pixels on every screen.

import { build } from 'esbuild';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

declare const columns: typeof import('./support/columnsEntry.ts');

let fixture: UiFixture;
let page: Page;
beforeAll(async () => {
  fixture = await createUiFixture();
  ({ page } = await fixture.newPage());
  const { outputFiles } = await build({
    entryPoints: ['test/ui/support/columnsEntry.ts'],
    bundle: true,
    write: false,
    globalName: 'columns',
  });
  await page.addScriptTag({ content: outputFiles[0].text });
});
afterAll(() => fixture.stop());

describe.each([1, 1.5, 2])('at a pixel ratio of %d', (ratio) => {
  it('a dense thread and a dense function take one drawing call each', async () => {
    expect(await page.evaluate((ratio) => columns.drawDenseRows(ratio), ratio)).toEqual(['drawImage', 'drawImage']);
  });

  it.each([
    ['narrow columns', 1, 1, 'drawImage'],
    ['narrow columns that are partly scrolled away', 1, -7, 'drawImage'],
    ['wide columns', 41, 1, 'fillRect'],
  ])('%s have exactly their heights, sharp edges and an even hatching', async (_, stepWidth, top, call) => {
    const drawn = await page.evaluate((given) => columns.checkPixels(...given), [ratio, stepWidth, top] as const);
    expect(drawn).toEqual({ calls: [call], wrongBytes: 0 });
  });
});
