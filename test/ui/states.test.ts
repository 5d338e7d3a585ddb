// Messages of the page for empty traces, failed programs, traces with gaps, and unreadable traces.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliDecompressSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { htmlParts } from '../../src/cli/output/htmlExport.ts';
import { record } from '../e2e/support/record.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';
import { openRunPage, sampleRun } from './support/openRunPage.ts';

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
      String(brotliDecompressSync(await readFile('dist/timeline.html.br'))).replace('<!--trace-->', () => element),
    );
    const { page } = await fixture.openFile(file);
    await page.waitForSelector('[data-state=unreadable]');
    return page.locator('[data-state=unreadable]').textContent();
  };

  it('an empty trace shows how to record a program', async () => {
    const page = await openRunPage(fixture, { ...sampleRun, threads: [] });
    expect(await page.locator('[data-state=empty]').textContent()).toMatch(/^Nothing was recorded.*NODE_OPTIONS/);
  });

  it('the header shows the first line of the error that ended the program', async () => {
    const program = join(fixture.folder, 'fails.mjs');
    await writeFile(program, 'await null; throw new TypeError("no user\\nin this table");');
    const { page } = await fixture.openTrace((await record([program], { node: process.execPath })).trace);
    const outcome = page.locator('.status .failed', { hasText: 'errors found' });
    expect(await outcome.textContent()).toBe('errors found · exit code 1: TypeError: no user');
  });

  it('a truncated trace shows what is missing', async () => {
    const bytes = await readFile('test/fixtures/sample.ctrace');
    const file = join(fixture.folder, 'truncated.html');
    await writeFile(file, htmlParts('dist/timeline.html.br', [bytes.subarray(0, bytes.length / 2)]));
    const { page } = await fixture.openFile(file);
    await page.locator('.notice', { hasText: 'The file is damaged' }).click();
    expect(await page.getByRole('dialog', { name: 'About this run' }).textContent()).toContain('The file is damaged');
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
