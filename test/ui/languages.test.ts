// The timeline in other languages: all texts are translated, and longer texts fit.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { replay } from '../../src/replay/replay.ts';
import { onlyThorough } from '../support/thorough.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';
import { openRunPage, sampleRun } from './support/openRunPage.ts';

const root = join(import.meta.dirname, '../..');
type Translations = Readonly<Record<string, string>>;
const readTexts = (language: string): Translations =>
  JSON.parse(readFileSync(join(root, `l10n/bundle.l10n.${language}.json`), 'utf8')) as Translations;

/** Test translations that replace every letter with a Cyrillic one. */
const letterTexts: Translations = Object.fromEntries(Object.keys(readTexts('es')).map((text) => [text, text.replaceAll(/\p{L}/gu, 'ж')]));

const wordsOf = (text: string): string[] => text.match(/[a-z]{3,}/gi) ?? [];
const { strings, lanes } = replay(sampleRun.manifest, sampleRun.threads);
/** Names from the trace, keys and abbreviations. */
const neverTranslated = new Set(
  wordsOf([...strings, ...lanes.map(({ name }) => name), 'Ctrl Shift Alt Home Enter Esc max pid await'].join(' ')),
);

/** Finds texts and labels with other Latin words. Ignores the gaps of the trace, which it describes in English. */
async function findUntranslated(page: Page): Promise<string[]> {
  const texts = await page
    .locator('body :not(script, noscript, .notice *)')
    .evaluateAll((parts) =>
      parts.flatMap((part) => [
        ...[...part.childNodes].map((child) => (child instanceof Text ? child.data : '')),
        ...['aria-label', 'title', 'placeholder', 'aria-valuetext'].map((name) => part.getAttribute(name) ?? ''),
      ]),
    );
  return texts.filter((text) => wordsOf(text).some((word) => !neverTranslated.has(word)));
}

async function forEachDialog(page: Page, check: () => Promise<void>): Promise<void> {
  for (const key of ['?', 'l', 'Shift+M', 'Shift+E', 'Shift+C']) {
    await page.keyboard.press(key);
    await page.locator('dialog[open]').waitFor();
    await check();
    await page.keyboard.press('Escape');
  }
}

/** Finds elements that extend beyond the right edge of the window. */
function findOverflowing(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const parts = [
      ...document.querySelectorAll(
        '.toolbar, .toolbar button, .overview, .panel, .status, .finding-line > *, .tabs, .view, dialog[open], dialog[open] *',
      ),
    ];
    const wide = parts.filter((part) => part.getBoundingClientRect().right > innerWidth + 0.5);
    return [
      document.documentElement.scrollWidth > innerWidth ? 'the page' : '',
      ...wide.map(({ className, tagName }) => `${tagName} ${className}`),
    ].filter((name) => name !== '');
  });
}

describe('translated timeline', () => {
  let fixture: UiFixture;
  beforeAll(async () => {
    fixture = await createUiFixture();
  });
  afterAll(() => fixture.stop());

  it('translates all texts of the header, panels and dialogs, and those for screen readers', async () => {
    const page = await openRunPage(fixture, sampleRun, { texts: letterTexts });
    await page.locator('[data-page=time] .bars').first().waitFor({ state: 'attached' });
    await page.keyboard.press('n');
    await page.locator('[data-page=selection]').waitFor();
    await forEachDialog(page, async () => expect(await findUntranslated(page)).toEqual([]));
    await page.getByRole('combobox').fill('zz');
    await page.locator('.results .note').first().waitFor();
    expect(await findUntranslated(page)).toEqual([]);
  });

  it('translates the page of an empty trace', async () => {
    const page = await openRunPage(fixture, { ...sampleRun, threads: [] }, { texts: letterTexts });
    await page.locator('[data-state=empty]').waitFor();
    expect(await findUntranslated(page)).toEqual([]);
  });

  it.each(['es', ...onlyThorough('pt-br')])('fits into narrow and wide windows in %s', async (language) => {
    const page = await openRunPage(fixture, sampleRun, { language, texts: readTexts(language) });
    expect(await page.locator('.status').innerText()).toContain('1,75');
    // The buttons of the editor need space too.
    await page.locator('.host-tools > :nth-child(even)').evaluateAll((all) => all.map((each) => each.removeAttribute('hidden')));
    for (const width of [1501, 1100, 900, 481, 320]) {
      await page.setViewportSize({ width, height: 640 });
      expect(await findOverflowing(page), `at ${width}`).toEqual([]);
    }
    await forEachDialog(page, async () => expect(await findOverflowing(page)).toEqual([]));
  });
});
