// Messages of the page for empty traces, failed programs, traces with gaps, and unreadable traces.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

const trace = (base64: string): string => `<script type="application/octet-stream" id="trace">${base64}</script>`;

describe('messages of the timeline page', () => {
  let fixture: UiFixture;
  beforeAll(async () => {
    fixture = await createUiFixture();
  });
  afterAll(() => fixture.stop());

  const openWith = async (name: string, element: string) => {
    const file = join(fixture.folder, `${name}.html`);
    await writeFile(
      file,
      (await readFile('dist/timeline.html', 'utf8')).replace('<!--trace-->', () => element),
    );
    const { page } = await fixture.openFile(file);
    await page.waitForSelector('[data-state=unreadable]');
    return page.locator('[data-state=unreadable]').textContent();
  };

  it('an empty trace shows how to record a program', async () => {
    const { page } = await fixture.openSynthetic('empty');
    expect(await page.locator('[data-state=empty]').textContent()).toMatch(/^Nothing was recorded.*NODE_OPTIONS/);
  });

  it('the error of a failed program is shown above the timeline', async () => {
    const { page } = await fixture.openSynthetic('failed');
    expect(await page.getByRole('alert').textContent()).toBe('The program failed: exit code 1 after an uncaught TypeError: fetch failed.');
    expect(await page.locator('[role=treeitem]').count()).toBeGreaterThan(5);
  });

  it('a truncated trace shows what is missing', async () => {
    const { page } = await fixture.openSynthetic('gaps');
    expect(await page.getByRole('alert').textContent()).toBe('Thread worker 2 was killed; at most 512 of its last records are missing.');
    expect(await page.locator('.status .counts').textContent()).toContain('up to 512 records lost');
    await page.getByRole('button', { name: 'Close notification' }).click();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('a page without a trace shows an error', async () => {
    expect(await openWith('none', '<!--trace-->')).toMatch(/^This trace cannot be readThis page contains no trace/);
  });

  it('a page with damaged compression shows an error', async () => {
    expect(await openWith('damaged', trace(Buffer.from('not gzip at all').toString('base64')))).toContain(
      'The trace in this page is damaged',
    );
  });

  it('a page with other data instead of a trace shows an error and how to fix it', async () => {
    const text = await openWith('other', trace(gzipSync('a shopping list').toString('base64')));
    expect(text).toMatch(/^This trace cannot be read.*expected a trace/);
    expect(text).toContain('Export the trace again');
  });
});
