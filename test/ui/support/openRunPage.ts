// Opens the timeline of a run in memory, in any language, and stops its loading at a chosen stage.

import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { htmlParts } from '../../../src/cli/output/htmlExport.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import type { RecordedRun } from '../../../src/model/stored/recordedRun.ts';
import type { Translations } from '../../../src/text/translate.ts';
import type { SavedView } from '../../../webview/host/savedView.ts';
import { smallTrace, type UiFixture, waitForPaint } from './openPage.ts';
import { writeOnce } from './writeOnce.ts';

export interface PageChoices {
  readonly texts?: Translations;
  readonly language?: string;
  /** A run with more records is loaded in excerpts. */
  readonly maxRecords?: number;
  /** What waits for {@link release}: the overview, or the rest of a large trace. */
  readonly hold?: 'overview' | 'rest';
  readonly savedView?: SavedView;
}

export const sampleRun: RecordedRun = readRecordedRun('test/fixtures/sample.ctrace');
export const smallRun: RecordedRun = readRecordedRun(smallTrace);

export async function openRunPage(fixture: UiFixture, run: RecordedRun, choices: PageChoices = {}): Promise<Page> {
  const [template, file] = ['run', randomUUID()].map((name) => join(fixture.folder, `${name}.html`));
  const { buildTimeline } = await import(new URL('../../../scripts/building/buildWebview.mjs', import.meta.url).href);
  const entry = 'test/ui/support/runEntry.ts';
  await writeOnce(entry, template, () => buildTimeline({ entry, worker: null, outfile: template }));
  await writeFile(file, htmlParts(template, packRun(run)));
  const { page } = await fixture.openAddress(`${pathToFileURL(file)}#${encodeURIComponent(JSON.stringify(choices))}`);
  await page.waitForSelector(choices.hold === 'overview' ? '.view' : '.view:not([aria-busy])');
  await waitForPaint(page);
  return page;
}

export async function release(page: Page): Promise<void> {
  await page.evaluate(() => document.dispatchEvent(new Event('release')));
}
