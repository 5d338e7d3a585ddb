// The timeline in a tab or in the panel: its page, its messages, its errors and its place.

import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { takeNodeActions } from '../../src/host/cluster/nodeRequests.ts';
import { runFolderOf } from '../../src/host/traces/traceOnDisk.ts';
import { makeProject, openStored, openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { root } from '../support/standIn/workspace.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

describe('the page', () => {
  it('may load only its own script and styles, and reads its trace through the extension', async () => {
    const { page, contexts, folder } = await openStored('words');
    const [, nonce] = /<script nonce="([\w-]{32})" src="[^"]*\/dist\/webview\/timeline\.js">/.exec(page.html)!;
    expect(page.html).toContain(
      `"default-src 'none'; script-src 'nonce-${nonce}'; style-src ${page.cspSource}; img-src data:; base-uri 'none'; form-action 'none'"`,
    );
    expect(page.options).toMatchObject({ enableScripts: true, localResourceRoots: [{ path: join(root, 'dist/webview') }] });
    expect([await page.last('opened'), contexts.timelineOpen]).toEqual([
      { kind: 'opened', live: false, canStop: false, notes: [], origin: { project: '', folder }, handedOver: null },
      true,
    ]);
    expect((await (await page.read()).overview()).title).toBe('two words.ts');
  });

  it('has the texts of the display language, like the Runs view and the problems', async () => {
    const w = await openStored('wrong', { language: 'pt-br' });
    expect(w.page.html).toMatch(/<html lang="pt-br">.*Estatísticas/s);
    await w.execute('showFindings');
    expect(`${w.problems('wrong.ts')} ${w.rows()[0].description}`).not.toMatch(/never settled|findings/);
    expect(w.problems('wrong.ts')).toHaveLength(3);
  });

  it('shares one reader and its notes with a second timeline of the trace, and the last one ends the reader', async () => {
    const w = await openStored('words');
    const added = { timeNs: 1, text: 'look here', item: null };
    w.page.send({ kind: 'saveNote', change: { startedAt: 'then', removed: null, added, wasShared: false } });
    await w.vscode.commands.executeCommand('vscode.open', w.uri(w.file), { viewColumn: 2 });
    const second = await w.timeline();
    expect((await second.last('opened')).notes).toMatchObject([{ startedAt: 'then', notes: [added] }]);
    for (const readers of [1, 0]) {
      await w.vscode.window.tabGroups.close(w.findTab(w.file));
      expect(w.workers.size).toBe(readers);
    }
    expect(w.contexts.timelineOpen).toBe(false);
  });

  it('is served again after a reload, also if its file was deleted', async () => {
    const w = await openStored('words');
    await (await w.page.read()).whenComplete();
    rmSync(w.file);
    w.page.received.length = 0;
    w.page.send({ kind: 'ready', heightPx: 0, windowHeightPx: 700 });
    expect((await (await w.page.read()).overview()).title).toBe('two words.ts');
    w.page.send({ kind: 'reopen' });
    expect(Object.values(await w.page.last('error')).join()).toMatch(/no such file.*run the program again/);
  });

  it('shows a trace of another file system', async () => {
    const w = openWindow();
    await w.vscode.commands.executeCommand('vscode.open', w.vscode.Uri.from({ scheme: 'git', path: addStoredRun(w.folder, 'words') }));
    expect((await (await (await w.timeline()).read()).overview()).title).toBe('two words.ts');
  });

  it.each([
    ['some text', /expected a trace.*Run the program again/],
    ['', /empty file.*Run the program again/],
  ])('explains why a file with %j can’t be opened, and what to do', async (text, expected) => {
    const w = openWindow({ files: { 'broken.ctrace': text.repeat(20) } });
    await w.vscode.commands.executeCommand('vscode.open', w.uri('broken.ctrace'));
    const { message, advice } = await (await w.timeline()).last('error');
    expect(`${message} ${advice}`).toMatch(expected);
  });

  it('says that its reader has exited, and opens the trace again', async () => {
    const { page, workers } = await openStored('words');
    for (const worker of workers) await worker.terminate(7);
    expect(Object.values(await page.last('error')).join()).toMatch(/exited unexpectedly with code 7.*open it again/);
    page.received.length = 0;
    page.send({ kind: 'reopen' });
    expect((await (await page.read()).overview()).title).toBe('two words.ts');
  });
});

describe('a source location', () => {
  const reveal = (w, file: string) => w.page.send({ kind: 'reveal', location: { file, line: 4, column: 3 } });

  it('opens beside the timeline', async () => {
    const w = await openStored('words');
    reveal(w, w.path('two words.ts'));
    await until(() => w.vscode.window.activeTextEditor?.selection.active.line === 3);
    expect([w.tabs()[1], w.vscode.window.activeTextEditor.selection.active]).toEqual([['two words.ts'], { line: 3, character: 2 }]);
  });

  it('outside the workspace opens only after a confirmation that shows where a link leads', async () => {
    const w = await openStored('words');
    const outside = join(makeProject(), 'slow.ts');
    symlinkSync(outside, w.path('link.ts'));
    reveal(w, w.path('link.ts'));
    expect(await w.answer('outside this workspace')).toMatchObject({ modal: true, detail: `${w.path('link.ts')} → ${outside}` });
    reveal(w, outside);
    await w.answer('outside this workspace', 'Open');
    await expect.poll(() => w.tabs().slice(1)).toEqual([['slow.ts']]);
  });

  it('says if it is built in or was deleted', async () => {
    const w = await openStored('words');
    reveal(w, 'node:fs');
    await w.prompt('node:fs is built into Node.js');
    reveal(w, w.path('gone.ts'));
    await w.prompt('Could not open gone.ts.');
  });
});

describe('messages and commands', () => {
  it('copy a text and open CPU samples, and an invalid one is ignored', async () => {
    const w = await openStored('words');
    for (const message of [
      { kind: 'copy', text: 7 },
      { kind: 'copy', text: 'copied' },
      { kind: 'openCpuProfile', text: '{}' },
    ])
      w.page.send(message);
    expect([w.external, w.log]).toEqual([['copied'], [expect.stringContaining('invalid message')]]);
    await expect.poll(() => w.tabs().flat()).toContain('selection-1.cpuprofile');
    expect(w.vscode.window.activeTextEditor.document.getText()).toBe('{}');
  });

  it('reach the folder of the run, or say that it has ended', async () => {
    const w = await openStored('words');
    w.page.send({ kind: 'actOnNode', action: 'kill', start: 1 });
    await w.prompt('Could not reach the cluster');
    w.page.send({ kind: 'lookCloser' });
    await w.prompt('Could not record in full detail');
    mkdirSync(runFolderOf(w.file));
    w.page.send({ kind: 'actOnNode', action: 'restart', start: 1 });
    expect(takeNodeActions(runFolderOf(w.file), 1)).toEqual(['restart']);
  });

  it('Switch View goes to the timeline that was used last, also behind a source', async () => {
    const w = await openStored('words');
    await w.vscode.commands.executeCommand('vscode.open', w.uri(addStoredRun(w.folder, 'report')));
    w.findTab(w.file).panel.reveal(1);
    await w.edit('slow.ts');
    await w.execute('switchView');
    await w.page.last('switchView');
    expect(w.vscode.window.tabGroups.activeTabGroup.activeTab).toBe(w.findTab(w.file));
  });

  it('Open Manual shows its first page', async () => {
    const w = openWindow();
    await w.execute('openManual');
    expect(readFileSync(w.calls('markdown.showPreview')[0][0].fsPath, 'utf8')).toContain('# The manual');
  });
});

describe('the place', () => {
  it('changes to the panel, which is enlarged once, and back to a tab, which gives the terminal its height back', async () => {
    const w = await openStored('words');
    await w.execute('moveTimelineToPanel');
    const { webview } = w.views.get('traceConcurrency.timelinePanel');
    expect((await (await webview.read()).overview()).title).toBe('two words.ts');
    expect([w.tabs(), w.contexts.timelineInPanel, webview.html.includes('in-panel')]).toEqual([[[]], true, true]);
    webview.send({ kind: 'ready', heightPx: 100, windowHeightPx: 700 });
    webview.send({ kind: 'maximize' });
    await w.execute('moveTimelineToEditor');
    expect([w.tabs(), w.contexts.timelineInPanel]).toEqual([[[basename(w.file)]], false]);
    const counts = ['decreaseViewHeight', 'increaseViewHeight', 'toggleMaximizedPanel', 'closePanel'].map(
      (name) => w.calls(`workbench.action.${name}`).length,
    );
    expect(counts).toEqual([3, 3, 1, 1]);
  });

  it('is enlarged when a page gets its size that had none when it was ready', async () => {
    const w = await openStored('words');
    await w.execute('moveTimelineToPanel');
    const { webview } = w.views.get('traceConcurrency.timelinePanel');
    const added = () => w.calls('workbench.action.decreaseViewHeight').length;
    await expect.poll(added).toBe(3);
    w.state.workspace.delete('isPanelEnlarged');
    webview.send({ kind: 'ready', heightPx: 0, windowHeightPx: 700 });
    webview.send({ kind: 'sized', heightPx: 330, windowHeightPx: 700 });
    await expect.poll(added).toBe(4);
  });

  it('takes back only the height that this window has added to its own panel', async () => {
    const other = await openStored('words');
    await other.execute('moveTimelineToPanel');
    await expect.poll(() => other.calls('workbench.action.decreaseViewHeight').length).toBe(3);
    const w = openWindow({ state: { global: other.state.global, workspace: new Map() } });
    await w.execute('moveTimelineToPanel', w.uri(addStoredRun(w.folder, 'words')));
    await (await w.timeline()).last('opened');
    await w.execute('closeTimelinePanel');
    const countOf = (name) => w.calls(`workbench.action.${name}`).length;
    expect({ added: countOf('decreaseViewHeight'), removed: countOf('increaseViewHeight') }).toEqual({ added: 3, removed: 3 });
  });

  it('in the panel gives way to a timeline that opens in a tab', async () => {
    const w = await openStored('words');
    await w.execute('moveTimelineToPanel');
    await w.vscode.commands.executeCommand('vscode.open', w.uri(addStoredRun(w.folder, 'report')));
    await expect.poll(() => w.contexts.timelineInPanel).toBe(false);
  });

  it('is the whole window when it is maximized, until the parts that were open return', async () => {
    const w = await openStored('words');
    const [open, { registerCommand }] = [{ Panel: true, Sidebar: true, AuxiliaryBar: false }, w.vscode.commands];
    const layout = { orientation: 0 };
    const size = () => 9 - (layout.orientation === 1 ? open.Panel : open.Sidebar + open.AuxiliaryBar);
    registerCommand('vscode.getEditorLayout', () => ({ ...layout, groups: [{ size: size() }] }));
    registerCommand('workbench.action.toggleEditorGroupLayout', () => (layout.orientation ^= 1));
    for (const part of Object.keys(open)) {
      registerCommand(`workbench.action.close${part}`, () => (open[part] = false));
      registerCommand(`workbench.action.toggle${part.replace('Sidebar', '$&Visibility')}`, () => (open[part] = !open[part]));
    }
    w.page.send({ kind: 'maximize' });
    await expect.poll(() => [...Object.values(open), layout.orientation]).toEqual([false, false, false, 0]);
    await w.vscode.commands.executeCommand('vscode.open', w.uri(addStoredRun(w.folder, 'report')));
    await (await w.timeline('report')).last('opened');
    expect(Object.values(open)).toEqual([false, false, false]);
    await w.edit('slow.ts');
    await expect.poll(() => Object.values(open)).toEqual([true, true, false]);
  });
});

it.each([
  ['shows its trace again', () => undefined, true],
  ['stays closed', (w) => w.execute('closeTimelinePanel'), false],
  ['forgets a deleted trace', (_, file: string) => rmSync(file), false],
])('after a reload of the window, the panel %s', async (_, change, isShown) => {
  const before = openWindow();
  const file = addStoredRun(before.folder, 'words');
  await before.execute('moveTimelineToPanel', before.uri(file));
  await change(before, file);
  const w = openWindow({ folders: before.folders, state: before.state });
  expect(w.contexts.timelineInPanel ?? false).toBe(isShown);
  if (isShown) expect((await (await (await w.timeline()).read()).overview()).title).toBe('two words.ts');
});
