// The parts of the timeline's page that only an editor has, in a browser, with the extension in the stand-in for VS Code.

import { cpSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { chooseFromMenu } from '../support/pageMenus.ts';
import { useBrowserPage } from '../support/standIn/browserPage.ts';
import { openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { root } from '../support/standIn/workspace.ts';
import { addStoredRun, addStoredSearch, storedFolder } from '../support/vscode/stored.ts';

const view = useBrowserPage();
const { onPage, shown, press } = view;
let page: Page;
beforeAll(() => {
  page = view.page;
});

const selection = (text: string | RegExp) => shown('[data-page=selection]', text);

async function open(w, trace: string) {
  await w.vscode.commands.executeCommand('vscode.open', w.uri(trace));
  await page.locator('.view .status').first().waitFor({ state: 'attached' });
}

async function openRun(name: string, settings = {}) {
  const w = openWindow({ onPage, settings: { findings: 'never', ...settings } });
  await open(w, addStoredRun(w.folder, name));
  return w;
}

it('selects the evidence of a problem and the calls at a line, and opens their source', async () => {
  const w = await openRun('wrong');
  await w.execute('showFindings');
  const [, hang] = w.vscode.languages.getDiagnostics(w.uri('wrong.ts'));
  await w.execute('showFinding', ...JSON.parse(decodeURIComponent(hang.code.target.query)));
  await selection(/(?=.*hang #1 has been waiting).*2 calls of hang never settled/);
  await page.locator('.timeline').press('Enter');
  await expect.poll(w.cursor).toBe('wrong.ts:7');
  for (const [command, call] of [
    ['showInTimeline', 1],
    ['showInTimeline', 2],
    ['showInTimelinePrevious', 1],
  ]) {
    await w.execute(command);
    expect(w.statusMessages.at(-1)).toBe(`wrong.ts:7: match ${call} of 2 on the timeline`);
    await selection(`hang #${call}`);
  }
  w.vscode.window.activeTextEditor.selection.active.line = 0;
  await w.execute('showInTimeline');
  await w.prompt('No task ran at wrong.ts:1');
});

it('shows the picture of a problem that the editor selects', async () => {
  const w = await openRun('nowhere');
  await w.execute('showFindings');
  const [[, [error]]] = w.vscode.languages.getDiagnostics();
  const allLanes = page.getByRole('button', { name: 'All lanes' });
  await press('Overview');
  await allLanes.waitFor({ state: 'hidden' });
  await w.execute('showFinding', ...JSON.parse(decodeURIComponent(error.code.target.query)));
  await expect.poll(() => allLanes.isVisible()).toBe(true);
});

it('has one button for the next step of a failed run', async () => {
  const w = await openRun('unlucky');
  const buttons = page.locator('.finding-line button.outlined');
  await expect.poll(() => buttons.allInnerTexts()).toEqual(['Try Other Orders']);
  await buttons.click();
  await w.answer('may come from another machine');
});

it('has buttons that run again, compare and export, and saves its notes in the editor', async () => {
  const w = await openRun('words');
  await press('Run Again');
  await w.answer('may come from another machine');
  await page.locator('[data-page=run]').getByRole('button', { name: 'Record More…' }).click();
  await w.answer('may come from another machine', 'Run');
  expect((await w.answer('Select what to record')).items.filter(({ picked }) => picked)).toMatchObject([{ label: 'Variables' }]);
  await press('Find a Failure');
  await w.answer('may come from another machine');
  await press('More');
  await page.locator('.menu [data-command=compare]').click();
  await w.answer('Select the run to compare with');
  await page.locator('.timeline').press('Shift+M');
  const field = page.getByRole('textbox', { name: 'Note' });
  await field.fill('look here');
  await field.press('Enter');
  await expect.poll(() => w.state.global.get('notes')).toMatchObject([{ notes: [{ text: 'look here' }] }]);
  await w.execute('exportTrace');
  await press('Other formats…');
  await w.answer('Select the export format');
  await press('More');
  await page.locator('.menu [data-command=share]').click();
  await page.getByRole('button', { name: 'Save HTML file' }).click();
  await w.answer('words.html');
});

it('has Run Again as the main action of its header, and Find a Failure beside it', async () => {
  await openRun('words');
  await expect
    .poll(() => page.locator('.toolbar button:visible:not(.status)').allInnerTexts())
    .toEqual(['Lanes', 'Overview', 'Messages', 'Find a Failure', 'Run Again', '']);
  expect(await page.locator('.toolbar .primary:visible').innerText()).toBe('Run Again');
});

it('names the project of a run, and does not take the view of another project’s main.ts', async () => {
  const w = openWindow({ onPage, files: { 'actors/package.json': '{}', 'fetch/package.json': '{}' }, settings: { findings: 'never' } });
  await open(w, addStoredRun(w.folder, 'wrong', { command: ['actors/main.ts'] }));
  const handedOver = Promise.withResolvers();
  (await w.timeline()).onDidReceiveMessage(
    ({ kind, view }) => kind === 'handOver' && JSON.parse(view).arrangement.choice?.view === 'messages' && handedOver.resolve(),
  );
  await press('Messages');
  await handedOver.promise;
  await open(w, addStoredRun(w.folder, 'words', { command: ['fetch/main.ts'] }));
  await shown('.run-title', 'fetch: main.ts');
  await shown('.view:not(.covered, [aria-busy]) .labels .row', 'greet');
});

it('hands the choice of a view over at once, because the page may be closed next', async () => {
  await openRun('words');
  await press('Messages');
  await shown('.messages');
  const handedOver = await page.getByRole('button', { name: 'Lanes', exact: true }).evaluate((button: HTMLElement) => {
    const [send, sent] = [globalThis.toExtension, []];
    globalThis.toExtension = (text) => sent.push(text) && send(text);
    button.click();
    globalThis.toExtension = send;
    return sent.map((text) => JSON.parse(text)).filter(({ kind }) => kind === 'handOver');
  });
  expect(handedOver.map(({ view }) => JSON.parse(view).arrangement.choice.view)).toEqual(['lanes']);
});

it('hands the width of the details over without waiting for a timer', async ({ onTestFinished }) => {
  const w = await openRun('words');
  const handedOver = [];
  (await w.timeline()).onDidReceiveMessage(({ kind, view }) => kind === 'handOver' && handedOver.push(JSON.parse(view).arrangement.sizes));
  await shown('.labels .row', 'greet');
  const resumeTimers = await page.evaluateHandle(async () => {
    const [start, postponed] = [setTimeout, []];
    globalThis.setTimeout = (...args) => void postponed.push(args);
    // A save that is already waiting runs before this timer.
    await new Promise((done) => start(done, 100));
    return () => {
      globalThis.setTimeout = start;
      for (const args of postponed) start(...args);
    };
  });
  onTestFinished(() => resumeTimers.evaluate((resume) => resume()));
  const separator = page.getByRole('separator', { name: 'Panel height' });
  await separator.press('ArrowUp');
  const sizes = await page
    .locator('.view')
    .first()
    .evaluate((frame) => frame.style.cssText);
  expect(sizes).not.toBe('');
  await expect.poll(() => handedOver.at(-1)).toBe(sizes);
});

it('opens the source line at a double-click on a wait', async () => {
  const w = await openRun('wrong');
  const row = (await page.locator('.labels .row', { hasText: 'waits' }).first().boundingBox())!;
  const lanes = (await page.locator('.timeline').boundingBox())!;
  await page.mouse.dblclick(lanes.x + lanes.width * 0.8, row.y + row.height / 2);
  await expect.poll(w.cursor).toMatch(/^wrong\.ts:1[01]$/);
});

it('selects a failed test before the page knows its finding, and then shows its error once', async () => {
  const story = Promise.withResolvers();
  const w = openWindow({
    onPage(webview) {
      const { send } = webview;
      webview.send = (sent) => (sent.message?.method === 'runStory' ? story.promise.then(() => send(sent)) : send(sent));
      onPage(webview);
    },
  });
  await open(w, globSync(join(root, 'test/fixtures/rules/test-failed/example.*.ctrace'))[0]);
  const [trace] = w.calls('vscode.open')[0];
  const { id } = collectFindings(loadTrace(trace.fsPath).trace).find(({ rule }) => rule === 'test-failed');
  await w.execute('showFinding', String(trace), id);
  await shown('[data-page=selection] .headline:visible', 'adds an item');
  await selection('What led to its end?');
  story.resolve();
  await shown('.current-finding', 'strictly equal');
  expect((await page.locator('aside.panel').innerText()).match(/strictly equal/g)).toHaveLength(1);
});

it('shows why a trace can’t be opened, and opens it again', async () => {
  const w = openWindow({ onPage });
  await w.vscode.commands.executeCommand('vscode.open', w.uri('late.ctrace'));
  await shown('[data-state=unreadable] .box', /no such file.*run the program again/s);
  cpSync(join(storedFolder, 'words.ctrace'), w.path('late.ctrace'));
  await press('Open again');
  await shown('.labels .row', 'greet');
});

it('shows the values of a step in the source, answers a question from there, and starts the debugger at a step', async () => {
  const w = await openRun('values');
  await page.getByRole('button', { name: 'order 12: total 1500' }).click();
  await page.locator('.origin-actions').getByRole('button', { name: 'terms.mjs:4' }).first().click();
  const besideLines = () =>
    [...w.decorations].flatMap((type) => type[w.path('terms.mjs')].map((each) => each.renderOptions.after.contentText));
  await expect.poll(besideLines).toContain("terms.discount = 0.5, coupon = 'HALF'");
  await w.execute('askWhy');
  await shown('[data-page=answer] .subtitle', 'terms.discount = 0.5');
  await page.getByRole('button', { name: 'Debug from here' }).first().click();
  const session = await until(() => w.debug.sessions[0]);
  session.adapter.handleMessage({ type: 'request', seq: 1, command: 'configurationDone' });
  await shown('.now:visible');
  await shown('[data-page=selection] .headline', 'id: 13');
  await w.vscode.debug.stopDebugging(session);
  await page.locator('.now').waitFor({ state: 'hidden' });
});

it('marks the line of the selected step in its editor, until nothing is selected', async () => {
  const w = await openRun('words');
  await w.vscode.window.showTextDocument(w.uri('two words.ts'), { viewColumn: 2 });
  await page.getByRole('button', { name: 'Axis: steps' }).waitFor();
  for (const key of ['ArrowRight', 'ArrowRight']) await page.locator('.timeline').press(key);
  await shown('.step-state', 'Step 2 of');
  const marked = () =>
    [...w.decorations]
      .flatMap((type) => type[w.path('two words.ts')] ?? [])
      .flatMap(({ start }) => (start ? `two words.ts:${start.line + 1}` : []));
  await expect.poll(marked).toEqual([await page.locator('.step-state p').getByText('.ts:').textContent()]);
  await page.locator('.timeline').press('Escape');
  await expect.poll(marked).toEqual([]);
});

it('shows the calls of a race above its passing order, and selects a place of a comparison', async () => {
  const w = openWindow({ onPage, settings: { findings: 'never' } });
  await Promise.all([
    w.execute('findFailure', w.uri('slow.ts')),
    w.nextProcess().then((search) => search.end(addStoredSearch(w.folder, 'race'))),
  ]);
  await shown('.labels .row', 'deposit');
  await page
    .getByRole('region', { name: 'The order that passes' })
    .getByRole('img', { name: /^writeFile.* → readFile/ })
    .waitFor();
  await w.execute(
    'compareTraces',
    undefined,
    ['lucky', 'unlucky'].map((name) => w.uri(addStoredRun(w.folder, name))),
  );
  await w.comparison().click('B: withdraw');
  await selection('bank.mjs:7');
});

it('shows the failure of a simulated cluster, and has the commands of the Messages view', async () => {
  const w = openWindow({ onPage, settings: { findings: 'never' } });
  addStoredSearch(w.folder, 'takeover');
  await open(w, '.trace-concurrency/takeover-failing.ctrace');
  await (await w.timeline()).postMessage({ kind: 'showFault', atNs: 2328e6, isFailure: true });
  await expect.poll(() => page.locator('.cut-table td', { hasText: 'leader' }).count()).toBe(2);
  await w.execute('exportTrace');
  await shown('dialog[open]', 'states of nodes: role.');
  await press('SVG');
  await w.answer('takeover-failing.svg', w.path('cut.svg'));
  await w.prompt('Exported to cut.svg');
  expect(readFileSync(w.path('cut.svg'), 'utf8')).toContain('leader');
  await page.locator('.diagram').press('Escape');
  await page.getByRole('tab', { name: 'Messages' }).click();
  await page.locator('[data-key="choose values"]').click();
  expect((await w.answer('Select what to record')).labels).toContain('role');
  await w.execute('switchView');
  await shown('.view:not(.covered) .timeline');
});

it('replays a simulated run with one more fault, and has the buttons of a run that is taken step by step', async () => {
  const w = openWindow({ onPage, settings: { findings: 'never' } });
  addStoredSearch(w.folder, 'takeover');
  await open(w, '.trace-concurrency/takeover-passing.ctrace');
  const [webview, sent] = [await w.timeline(), []];
  webview.onDidReceiveMessage((message) => /vary|takeStep/.test(message.kind) && sent.push(message.variation ?? message.request));
  const search = page.getByRole('searchbox', { name: 'Find a name, node or mark' });
  await search.fill('takeover 0 beat');
  await search.press('Enter');
  await page.getByText('Replay with a fault').waitFor();
  await page.locator('.diagram').press('ContextMenu');
  await page.getByRole('button', { name: 'Replay with a Fault: Lose' }).click();
  await w.answer('may come from another machine');
  await webview.postMessage({ kind: 'steps', state: { nowMs: 0, isOver: false, pending: [], nodes: [] } });
  for (const name of ['Wait for a Message', 'Wait 100 ms', 'End and Save']) {
    await press(name);
  }
  await expect
    .poll(() => sent)
    .toMatchObject([{ kind: 'lose', node: 'start0', nth: 1 }, { kind: 'next' }, { kind: 'wait', ms: 100 }, { kind: 'quit' }]);
});

it('offers to find the nodes in an empty Messages view, and runs the program again for that', async () => {
  const w = await openRun('runners');
  await press('Messages');
  await shown('.node-offer button', 'Record More…');
  expect(await page.locator('body').textContent()).not.toMatch(/\s--[a-z]/);
  await shown('.page:visible', 'matched nothing');
  await page.getByRole('tab', { name: 'Messages' }).click();
  await shown('.page:visible', 'To remove it, clear it in Record More…');
  await page.locator('.node-offer button').click();
  await w.answer('may come from another machine', 'Run');
  await w.answer('Select what to record', ['Instances as nodes']);
  expect((await w.nextRun()).args).toEqual(expect.arrayContaining(['--instances', 'auto']));
});

it('reveals the line of a finding that is clicked, and leaves the focus in the timeline', async () => {
  const w = await openRun('wrong');
  await w.vscode.window.showTextDocument(w.uri('slow.ts'), { viewColumn: 2, preserveFocus: true });
  const finding = page.locator('.findings .finding', { hasText: 'Unhandled rejection' });
  await finding.locator('.covering').click();
  const marked = () => [...w.decorations].flatMap((type) => type[w.path('wrong.ts')] ?? []).map(({ start }) => start.line + 1);
  await expect.poll(marked).toEqual([16]);
  expect(w.vscode.window.activeTextEditor).toBeUndefined();
});

it('offers to record a field that has changed', async () => {
  const w = await openRun('instances');
  await page.getByRole('tab', { name: 'Messages' }).click();
  await shown('.message-names li', 'takeBaton');
  await chooseFromMenu(page, 'Record More…');
  await w.answer('may come from another machine', 'Run');
  expect((await w.answer('Select what to record')).items).toContainEqual(
    expect.objectContaining({ label: 'handovers', description: 'state of a node, changed in this run' }),
  );
});

it('shows a trace that is opened again before its first view is ready', async () => {
  await openRun('wrong');
  await page.evaluate(() => {
    const repeat = ({ data }) => {
      if (data.kind !== 'opened') return;
      removeEventListener('message', repeat);
      dispatchEvent(new MessageEvent('message', { data }));
    };
    addEventListener('message', repeat);
  });
  await openRun('wrong');
  expect(await page.getByText('could not be shown').count()).toBe(0);
});
