// Recorded values: beside the source, in questions to the timeline, and in Debug This Recording.

import { appendFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { contentKey } from '../../src/model/contentKey.ts';
import { openStored, openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { addStoredRun } from '../support/vscode/stored.ts';

describe('the values of a call', () => {
  async function showValues() {
    const w = await openStored('values');
    const file = w.path('terms.mjs');
    const { document } = await w.vscode.window.showTextDocument(w.uri(file), { viewColumn: 2, selection: new w.vscode.Range(3, 0, 3, 0) });
    const coupon = { row: 8, name: 'coupon', text: "'HALF'", shortText: "'HALF'", isObject: false };
    const calls = [{ title: 'applyCoupon', isCut: false, lines: [{ file, line: 4, statement: 9, values: [coupon] }] }];
    const values = { numbering: 'n', calls, omittedCalls: 0, files: [{ file, key: contentKey(document.getText()) }], startedAt: '' };
    w.page.send({ kind: 'showValues', values });
    const shown = () => [...w.decorations].flatMap((type) => type[file]);
    const texts = () => shown().map(({ range, renderOptions }) => `${range.start.line + 1} ${renderOptions.after.contentText}`);
    return { ...w, document, shown, texts, question: async () => (await w.page.last('show')).target.question };
  }

  it('are beside their line, whose hover and menu ask about them, until the timeline is closed', async () => {
    const w = await showValues();
    expect([w.texts(), w.contexts['completed.why']]).toEqual([["4 coupon = 'HALF'"], true]);
    const { value, isTrusted } = w.shown()[0].hoverMessage;
    const [, command, query] = /\[Why\?\]\(command:([\w.]+)\?(\S+)/.exec(value)!;
    expect(isTrusted).toEqual({ enabledCommands: [command] });
    await w.execute('askWhy');
    expect(await w.question()).toEqual({ kind: 'row', row: 9, numbering: 'n' });
    await w.vscode.commands.executeCommand(command, ...JSON.parse(decodeURIComponent(query)));
    expect(await w.question()).toEqual({ kind: 'row', row: 8, numbering: 'n' });
    await w.vscode.window.tabGroups.close(w.findTab(w.file));
    expect(w.texts()).toEqual([]);
  });

  it('are hidden while their file differs, and a question is then about its line', async () => {
    const w = await showValues();
    w.document.edit({ range: new w.vscode.Range(0, 0, 0, 0), text: '\n' });
    expect(w.texts()).toEqual(['4 Values are hidden because this file has changed since the run']);
    await w.execute('askWhy');
    expect(await w.question()).toEqual({ kind: 'line', files: [w.path('terms.mjs')], line: 4, key: contentKey(w.document.getText()) });
    w.document.edit({ range: new w.vscode.Range(0, 0, 1, 0), text: '' });
    expect(w.texts()).toEqual(["4 coupon = 'HALF'"]);
  });
});

describe('Debug This Recording', () => {
  it('says that a trace has no values', async () => {
    const w = openWindow();
    await w.execute('debugRecording', w.uri(addStoredRun(w.folder, 'words')));
    await w.prompt('no values to step through');
    expect([w.debug.sessions, w.workers.size]).toEqual([[], 0]);
  });

  it('starts at the selection of the timeline, which moves to the panel and follows the debugger until the next session', async () => {
    const w = await openStored('values');
    appendFileSync(w.path('terms.mjs'), '// edited');
    await w.execute('debugRecording');
    await w.page.last('debugSelection');
    w.page.send({ kind: 'debugRecording' });
    const session = await until(() => w.debug.sessions[0]);
    const sent = [];
    session.adapter.onDidSendMessage((message) => sent.push(message));
    async function request(command: string, args = {}) {
      session.adapter.handleMessage({ type: 'request', seq: sent.length, command, arguments: args });
      return (await until(() => sent.find((message) => message.command === command))).body;
    }
    await request('setBreakpoints', { source: { path: w.path('terms.mjs') }, breakpoints: [{ line: 4, condition: "coupon === 'HALF'" }] });
    await request('configurationDone');
    await w.prompt('terms.mjs has changed since it was recorded.');
    const page = w.views.get('traceConcurrency.timelinePanel').webview;
    const cursor = async () => (await page.last('cursor')).cursor;
    const { timeNs } = await cursor();
    await request('continue', { threadId: 1 });
    expect((await request('stackTrace', { threadId: 1 })).stackFrames[0]).toMatchObject({ line: 4, source: { path: w.path('terms.mjs') } });
    await until(async () => (await cursor()).timeNs > timeNs);
    page.send({ kind: 'debugRecording' });
    await until(() => w.debug.sessions[1]);
    expect(await cursor()).toBeNull();
    await w.vscode.debug.stopDebugging(w.debug.sessions[1]);
    expect([await cursor(), w.tabs()]).toEqual([null, [[]]]);
  });
});
