// The timeline page of a recorded program, as `run --html` writes it.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { showOverview } from '../support/showOverview.ts';
import { createUiFixture, type UiFixture, waitForPaint } from '../ui/support/openPage.ts';

describe('page of a recorded program', () => {
  let fixture: UiFixture;
  let file: string;
  beforeAll(async () => {
    fixture = await createUiFixture();
    file = join(fixture.folder, 'tree.html');
    await promisify(execFile)(process.execPath, [
      'dist/cli.cjs',
      'run',
      '--quiet',
      '--out',
      join(fixture.folder, 'tree.ctrace'),
      '--html',
      file,
      'test/programs/transports/tree.mjs',
    ]);
  });
  afterAll(() => fixture.stop());

  it('shows a strip for each thread of each process, without errors or network requests', async () => {
    const { page, pageErrors, requests } = await fixture.openFile(file);
    await showOverview(page);
    const threads = page.locator('.labels [data-kind=thread]');
    await threads.nth(3).waitFor();
    await waitForPaint(page);
    expect(await page.title()).toBe('tree.mjs · Trace Concurrency');
    expect(await threads.first().ariaSnapshot()).toMatch(/treeitem "tree\.mjs [^"]*% running main thread"/);
    expect(new Set(await threads.locator('.name').allTextContents()).size).toBe(4);
    expect({ pageErrors, requests }).toEqual({ pageErrors: [], requests: [] });
  });
});
