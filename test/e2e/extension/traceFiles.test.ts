// Commands that read and write trace files: export, import, merge, pull and compare.

import { cpSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { traceStartTag } from '../../../src/protocol/pageElements.ts';
import { openStored, openWindow } from '../../support/standIn/openWindow.ts';
import { root } from '../../support/standIn/workspace.ts';
import { addStoredRun, storedFolder } from '../../support/vscode/stored.ts';

const settings = { findings: 'never' };

describe('export', () => {
  it('warns about the content, suggests a file in the workspace, and writes the chosen format', async () => {
    const w = await openStored('words');
    await w.execute('exportTrace');
    await w.page.last('export');
    w.page.send({ kind: 'exportFormats' });
    expect((await w.answer('Select the export format', 'NDJSON')).labels.at(-1)).toContain('The file contains commands');
    await w.answer(`Save: ${w.path(basename(w.file, '.ctrace'))}.ndjson`, w.path('one.ndjson'));
    await w.answer('Exported to one.ndjson.', 'Show in Folder');
    expect(JSON.parse(readFileSync(w.path('one.ndjson'), 'utf8').split('\n')[0])).toMatchObject({ type: 'trace', lost: 0 });
    await expect.poll(() => w.calls('revealFileInOS')).toEqual([[w.uri('one.ndjson')]]);
  });

  it('shares a view as HTML, with the values of variables only on request', async () => {
    const w = await openStored('values');
    const hasValues = () => {
      const html = readFileSync(w.path('one.html'), 'utf8');
      expect(html).toMatch(/^<!doctype html>.*look here/is);
      return gunzipSync(Buffer.from(html.split(traceStartTag).at(-1).split('<')[0], 'base64')).includes('HALF');
    };
    w.page.send({ kind: 'share', view: '{"note":"look here"}' });
    await w.answer('Save: ', w.path('one.html'));
    const offer = await w.prompt('Exported to one.html, without the values');
    expect(hasValues()).toBe(false);
    offer.answer('Include Values');
    await w.prompt('Exported to one.html.');
    expect(hasValues()).toBe(true);
  });

  it.each([
    ['svg', { kind: 'saveSvg', text: 'picture' }],
    ['png', { kind: 'savePng', base64: btoa('picture') }],
  ])('saves a picture as %s', async (extension, message) => {
    const w = await openStored('words');
    w.page.send(message);
    await w.answer(`words.${extension}`, w.path('cut'));
    await w.prompt('Exported to cut.');
    expect(readFileSync(w.path('cut'), 'utf8')).toBe('picture');
  });

  it('opens a page in the browser, unless the trace can’t be read', async () => {
    const w = openWindow();
    await w.execute('openInBrowser', w.uri('slow.ts'));
    await w.prompt('expected a trace');
    await w.execute('openInBrowser', w.uri(addStoredRun(w.folder, 'words')));
    expect(w.external.map((path) => readFileSync(path, 'utf8').slice(0, 15))).toEqual(['<!doctype html>']);
  });
});

describe('import', () => {
  const files = {
    'hosts.log': 'client {"client":1}\nping\nserver {"client":1, "server":1}\npong\nclient {"client":2, "server":1}\ndone\n',
  };

  it('by Open With replaces its tab by the timeline, and offers to change the parser that was guessed', async () => {
    const w = openWindow({ files });
    await w.vscode.commands.executeCommand('vscode.openWith', w.uri('hosts.log'), 'traceConcurrency.import');
    await w.answer('was guessed', 'Change Parser…');
    await expect.poll(w.tabs).toEqual([['hosts.log.ctrace']]);
    expect((await w.answer('A regular expression', '(')).value).toContain('(?<host>');
    expect(await w.prompt('parser')).toMatchObject({ kind: 'error', buttons: ['Change Parser…'] });
  });

  it('takes the files that are dropped on the Runs view', async () => {
    const w = openWindow({ files });
    const list = ['# comment', w.uri('hosts.log'), w.uri(addStoredRun(w.folder, 'words'))].join('\r\n');
    expect(w.trees.get('traceConcurrency.runs').dragAndDropController.dropMimeTypes).toEqual(['text/uri-list']);
    await w.trees
      .get('traceConcurrency.runs')
      .dragAndDropController.handleDrop(undefined, new Map([['text/uri-list', { asString: () => list }]]));
    expect(w.tabs()).toEqual([['hosts.log.ctrace', expect.stringContaining('words')]]);
  });
});

it('Merge Traces… opens one timeline of a selected run and a further file, and needs two', async () => {
  const w = openWindow({ settings });
  for (const name of ['words', 'report']) addStoredRun(w.folder, name);
  await Promise.all([w.execute('mergeTraces'), w.answer('Select the runs to merge', ['report.ts'])]);
  await w.prompt('Select at least two runs');
  await Promise.all([
    w.execute('mergeTraces'),
    w.answer('Select the runs to merge', ['two words.ts', 'Browse…']),
    w.answer('Open: Merge Traces', join(storedFolder, 'invalid.ctrace')),
  ]);
  const { lanes } = loadTrace(w.findTab('merged').input.uri.fsPath).trace;
  expect(lanes.filter(({ kind }) => kind === 'process')).toHaveLength(2);
});

it('Pull from Store… opens what a store has of a time, remembers the store, and reports an error', async () => {
  const w = openWindow({ settings });
  cpSync(join(root, 'test/fixtures/releases/108ee9d4/store'), w.path('store'), { recursive: true });
  const pull = (wanted: string) =>
    Promise.all([w.execute('pullFromStore'), w.answer('The folder of the store', 'store'), w.answer('A trace id', wanted)]);
  await pull('2026-12-28T12:21:36Z');
  expect((await (await (await w.timeline('pulled')).read()).overview()).title).toContain('shop.mjs');
  expect((await pull('ab'.repeat(16)))[1].value).toBe('store');
  expect((await w.prompt('has no such records')).kind).toBe('error');
});

describe('Compare Traces…', () => {
  const swap = 'In A, deposit resumed at bank.mjs:3 before withdraw resumed at bank.mjs:7.';

  it('shows a swap with the earlier run as A, which leads to its source line and to its wait in a timeline', async () => {
    const w = openWindow({ settings });
    const [lucky, unlucky] = ['lucky', 'unlucky'].map((name, day) =>
      addStoredRun(w.folder, name, { startedAt: `2026-01-0${day + 1}T00:00:00Z` }),
    );
    await w.execute('compareTraces', w.uri(unlucky), [unlucky, lucky].map(w.uri));
    expect(w.comparison().text).toContain(swap);
    await w
      .comparison()
      .links.find(({ label }) => label === 'bank.mjs:3')
      .click();
    expect([w.cursor(), w.contexts.hasComparison]).toEqual(['bank.mjs:3', true]);
    await w.comparison().click('B: withdraw resumed at bank.mjs:7');
    expect((await (await w.timeline(unlucky)).last('show')).target.kind).toBe('bookmark');
    await w.comparison().click('A: ');
    await w.timeline(lucky);
    await w.execute('closeComparison');
    expect(w.contexts.hasComparison).toBe(false);
  });

  it('in a timeline asks only for the other run, and offers that of the same program first', async () => {
    const w = await openStored('lucky', { settings });
    addStoredRun(w.folder, 'unlucky', { startedAt: '2099-01-01T00:00:00Z' });
    addStoredRun(w.folder, 'words', { startedAt: '2100-01-01T00:00:00Z' });
    w.page.send({ kind: 'compare' });
    expect((await w.answer('Select the run to compare with bank.mjs', 'bank.mjs')).labels).toEqual(['bank.mjs', 'two words.ts', 'Browse…']);
    await expect.poll(() => w.comparison()?.text).toContain(swap);
  });

  it('asks for both runs otherwise, and reports a file that is no trace', async () => {
    const w = openWindow({ settings });
    addStoredRun(w.folder, 'lucky');
    void w.execute('compareTraces');
    await w.answer('Select the first run', 'bank.mjs');
    await w.answer('Select the run to compare with', 'Browse…');
    await w.answer('Open: Compare Traces', w.path('slow.ts'));
    expect((await w.prompt('expected a trace')).buttons).toEqual(['Show Output']);
  });
});
