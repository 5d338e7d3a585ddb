// Recorded values in the timeline: the names of calls, their values, and the question where one came from.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import axe from 'axe-core';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { inputLabels } from '../../src/layout/calls/callInputs.ts';
import { rowKey } from '../../src/layout/rows/rowKey.ts';
import { defaultRowOptions } from '../../src/layout/rows.ts';
import { contentKey } from '../../src/model/contentKey.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import type { Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import { record } from '../e2e/support/record.ts';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { sourceOfTrace } from '../support/sourceOfTrace.ts';
import { createUiFixture, type UiFixture } from './support/openPage.ts';

const program = resolve('test/programs/values/sharedTerms.mjs');
const label = /^placeOrder\(\{ id: 12, .*… \}\) → 1500/;
let fixture: UiFixture;
let traceFile: string;
let trace: Trace;
let source: TimelineSource;

async function recordValues(file: string): Promise<string> {
  return (await record(['--variables', file], { node: process.execPath, cwd: process.cwd() })).trace;
}

beforeAll(async () => {
  fixture = await createUiFixture();
  traceFile = await recordValues(program);
  trace = loadTrace(traceFile).trace;
  source = sourceOfTrace(trace);
});
afterAll(() => fixture.stop());

describe('the source of a trace with values', () => {
  const find = async (query: string): Promise<Selection> => (await source.search(`kind:task ${query}`, 1)).matches[0].selection;
  const callsOf = async (query: string) => (await source.callValues({ kind: 'item', item: await find(query) }))!.calls;

  it('finds a call by a part of its input that its name leaves out', async () => {
    expect((await source.search('Lima', 9)).matches.map(({ title }) => title)).toEqual([expect.stringMatching(label)]);
  });

  it('writes the inputs on the bars of concurrent calls', async () => {
    const lane = trace.lanes.findIndex(({ name }) => name === 'placeOrder');
    const { rows } = await source.rows({ ...defaultRowOptions, toggled: [rowKey('tracks', lane)] });
    const { fromNs, toNs } = await source.locate(await find('Lima'));
    const tile = await source.tile({ fromNs, toNs, firstRow: 0, endRow: rows.length, nsPerPixel: (toNs - fromNs) / 10_000 });
    expect(tile.waitLabels?.flatMap(({ texts }) => texts)).toContain('placeOrder({ id: 12, … }) → 1500');
  });

  it('has only the rows of the two calls for a race', async () => {
    const calls = await Promise.all(['Lima', 'HALF'].map(async (name) => ({ name, tasks: [(await find(name)).index] })));
    const { rows } = await source.rows({ ...defaultRowOptions, subject: { kind: 'task', index: calls[0].tasks[0], calls } });
    expect(rows.map((row) => row.label)).toEqual(['sharedTerms.mjs', expect.stringContaining('id: 12'), expect.stringContaining('id: 13')]);
  });

  it('gives notes a title without values', async () => {
    expect(await source.detail(await find('Lima'))).toMatchObject({ titleWithoutValues: 'placeOrder #1' });
  });

  it('does not index the values of a large live trace for labels', async () => {
    const values = { ...trace.values!, rows: { ...trace.values!.rows, count: 1e6 } };
    expect(inputLabels({ ...trace, values, header: { ...trace.header, isRunning: true } }, Number((await find('Lima')).index))).toEqual([]);
  });

  it('lists the values of a callback, with the last pass of its loop', async () => {
    const [{ lines }] = await callsOf('sumUp');
    const byLine = Object.fromEntries(lines.map(({ line, values }) => [line, values.map(({ name, text }) => `${name} ${text}`).join()]));
    expect(byLine).toMatchObject({ 16: 'sum 0', 18: 'sum 7,price 4', 20: 'return 7' });
  });

  it('lists the synchronous calls within a call, and names top-level code by its file', async () => {
    expect((await callsOf('HALF'))[1].title).toBe("applyCoupon('HALF')");
    expect((await callsOf('top-level'))[0].title).toBe('top-level code in sharedTerms.mjs');
  });

  it('does not answer for a row of another excerpt, or for a line of a changed file', async () => {
    const line = { kind: 'line', files: [program], line: 14 } as const;
    expect((await source.why({ ...line, key: contentKey(readFileSync(program, 'utf8')) })).title).toContain('total = 1500');
    expect((await source.why({ ...line, key: 'other' })).note).toContain('has changed');
    expect((await source.why({ kind: 'row', row: 3, numbering: 'other' })).note).toContain('no longer loaded');
  });

  it('does not deny that a value contains a part of a word', async () => {
    expect((await source.why({ kind: 'value', text: 'Lim' })).note).toContain('whole word');
  });

  it('has no arrow that runs backward, although the body of a response is sent after its head has arrived', async () => {
    const { steps } = await sourceOfTrace(loadTrace(await recordValues('media/sample/shop/main.ts')).trace).why({
      kind: 'output',
      text: 'order 12: total 1500, expected 2500',
    });
    const messages = steps.filter(({ text }) => text.includes('with a message'));
    expect(messages).not.toEqual([]);
    expect(messages.filter(({ from, to }) => from.atNs > to.atNs)).toEqual([]);
  });

  it('starts at the assertion of a failed test, and not at the report of its runner', async () => {
    const failed = sourceOfTrace(loadTrace(await recordValues('test/programs/values/wrongSum.mjs')).trace);
    const symptoms = await failed.symptoms();
    expect(symptoms.map(({ text }) => text)).toEqual(['Failed: adds']);
    expect((await failed.why({ kind: 'item', item: symptoms[0].item })).title).toContain('sum = 3');
  });
});

describe('the page of a trace with values', () => {
  let page: Page;
  let pageErrors: readonly string[];
  const current = (): Locator => page.locator('.origins > [aria-current]:visible');
  const headline = (): Promise<string> => page.locator('.page:visible .headline').innerText();
  const hasArrows = (): Promise<boolean> =>
    page.evaluate(() => {
      const canvas = document.querySelectorAll<HTMLCanvasElement>('.timeline canvas')[1];
      return canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height).data.includes(255);
    });
  const select = async (query: string): Promise<void> => {
    await page.getByRole('combobox').fill(query);
    await page.keyboard.press('Enter');
    await page.locator('[data-page=selection]').waitFor();
    await page.getByRole('button', { name: 'Clear the filter' }).click();
  };

  beforeAll(async () => {
    const html = join(fixture.folder, 'terms.html');
    spawnSync(process.execPath, ['dist/cli.cjs', 'export', traceFile, '--format', 'html', '--variables', '-o', html]);
    ({ page, pageErrors } = await fixture.openFile(html));
    await page.locator('.symptoms').waitFor();
  });

  it('says that it holds values, and has no tick for "No findings"', async () => {
    expect(await page.locator('.holds-values').isVisible()).toBe(true);
    expect(await page.locator('[data-page=run] .headline').innerText()).toMatch(/^No problems found/);
  });

  it('warns that a copy of the page has the values', async () => {
    await chooseFromMenu(page, 'Export…');
    const text = await page.getByRole('dialog').innerText();
    await page.keyboard.press('Escape');
    expect(text).toContain('holds the values of variables');
  });

  it('answers a click on the output with the other call, as text, arrows and an announcement', async () => {
    expect(await hasArrows()).toBe(false);
    await page.getByRole('button', { name: 'order 12: total 1500' }).click();
    expect(await current().innerText()).toMatch(/terms\.discount was 0\.5.*id: 13/s);
    await expect.poll(hasArrows).toBe(true);
    expect(await page.locator('[role=status][aria-live]').first().textContent()).toContain('terms.discount was 0.5');
    await page.evaluate(axe.source);
    expect(await page.evaluate(`axe.run('.panel', { preload: false }).then(({ violations }) => violations)`)).toEqual([]);
  });

  it('shows the steps of the two calls of the race, and lists its lines', async () => {
    const lines = await current().locator('.race li').allTextContents();
    expect(lines.map((line) => line.replace(/^.*?id: (\d+).*?\) /, '$1 '))).toEqual([
      '12 runs terms.discount = 0 sharedTerms.mjs:4',
      '12 waits for new Promise(…) sharedTerms.mjs:8',
      '13 runs terms.discount = 0.5 sharedTerms.mjs:4',
      '12 reads terms.discount → 0.5 sharedTerms.mjs:9',
    ]);
    await page.getByRole('button', { name: 'All lanes' }).waitFor();
    await page.getByRole('button', { name: 'Axis: steps' }).waitFor();
  });

  it('shows no numbers of findings among those of the steps', async () => {
    expect(await page.locator('.flags').isVisible()).toBe(false);
  });

  it('walks the steps, asks again and goes back with keys', async () => {
    await page.keyboard.press('[');
    expect(await current().locator('.origin-number').innerText()).toBe('2');
    await page.keyboard.press(']');
    await page.keyboard.press('y');
    await expect.poll(() => current().innerText()).toContain("coupon = 'HALF'");
    await page.keyboard.press('Escape');
    expect(await page.locator('.page:visible .subtitle').innerText()).toContain('total = 1500');
  });

  it('leads from a step to its call and to the history of its object, and back to the run', async () => {
    await current().getByRole('button', { name: 'Select the call' }).click();
    await expect.poll(headline).toContain('id: 13');
    await page.getByRole('button', { name: 'The answer' }).click();
    await current().getByRole('button', { name: 'Object history' }).click();
    await expect.poll(() => current().innerText()).toContain('Created as { discount: 0 }');
    for (const _ of ['answer', 'run']) await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expect.poll(hasArrows).toBe(false);
    expect(await page.locator('.flags').isVisible()).toBe(true);
  });

  it('finds where a value first appeared, and keeps markup as text', async () => {
    await page.getByRole('textbox', { name: 'Find where a value first appeared' }).fill('<img src=x>');
    await page.keyboard.press('Enter');
    expect(await current().innerText()).toMatch(/<img src=x>.*sharedTerms\.mjs:11/s);
    expect(await page.locator('img').count()).toBe(0);
    await page.keyboard.press('Escape');
  });

  it('asks about a value of the selected call, and returns to that call', async () => {
    await select('Lima');
    await page.getByRole('button', { name: 'return 1500' }).click();
    expect(await current().innerText()).toContain('terms.discount was 0.5');
    await page.keyboard.press('Escape');
    await expect.poll(headline).toMatch(label);
    await page.keyboard.press('Escape');
  });

  it('asks about a selected line of output', async () => {
    await select('kind:mark total');
    await page.locator('.ask-why').click();
    expect(await current().innerText()).toContain('terms.discount was 0.5');
    expect(pageErrors).toEqual([]);
  });
});
