// Imitations of other places: traces from a container, folders that all can write, and other editors.

import { appendFileSync, chmodSync, cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startCommandLine } from '../../src/host/system/commandLineProcess.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { contentKey } from '../../src/model/contentKey.ts';
import { recordSource } from '../e2e/support/record.ts';
import { sourceOfTrace } from '../support/sourceOfTrace.ts';
import { loadExtension } from '../support/standIn/loadExtension.ts';
import { makeProject, openWindow, useVariable } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { storedFolder, storedProject } from '../support/vscode/stored.ts';
import { start } from '../unit/cli/commandLine.ts';

describe('a trace from another folder', () => {
  async function openForeign(name: string, trace = join(storedFolder, `${name}.ctrace`)) {
    const w = openWindow();
    cpSync(trace, w.path('ci.ctrace'));
    await w.vscode.commands.executeCommand('vscode.open', w.uri('ci.ctrace'));
    const page = await w.timeline();
    await page.last('opened');
    return { ...w, page };
  }

  it('has its problems, clicks and lines in the workspace, and does not claim that the file is the same', async () => {
    const w = await openForeign('wrong');
    const file = `${storedProject}/wrong.ts`;
    const doubt = `The trace refers to ${file}. This local file may differ from the recorded one.`;
    await w.execute('showFindings');
    expect(w.problems('wrong.ts')).toHaveLength(3);
    expect(w.vscode.languages.getDiagnostics(w.uri('wrong.ts'))[0].relatedInformation.at(-1).message).toBe(doubt);
    w.page.send({ kind: 'reveal', location: { file, line: 7, column: 1 } });
    await expect.poll(() => w.statusMessages).toEqual([doubt]);
    expect(w.cursor()).toBe('wrong.ts:7');
    await w.execute('showInTimeline');
    expect((await w.page.last('show')).target.range.files).toContain(file);
  });

  it('says without values that a file differs, unless the run has loaded two versions of it', async () => {
    // Node.js runs another text than that on the disk: without the byte order mark, and with a compiled enum.
    const source = `\ufeffimport { writeFileSync } from 'node:fs';
      enum Version { first, second }
      for (const version of [Version.first, Version.second]) {
        writeFileSync('twice.mjs', 'await ' + version);
        await import('./twice.mjs?' + version);
      }`;
    const { cwd, trace } = await recordSource('plain.mts', source);
    const w = await openForeign('plain', trace);
    const reveal = (name: string) => w.page.send({ kind: 'reveal', location: { file: join(cwd, name), line: 1, column: 1 } });
    for (const name of ['plain.mts', 'twice.mjs']) {
      cpSync(join(cwd, name), w.path(name));
      reveal(name);
    }
    await expect.poll(() => w.statusMessages).toEqual([expect.stringMatching(/twice\.mjs\. This local file may differ/)]);
    const { files } = await sourceOfTrace(loadTrace(trace).trace).recordedFiles();
    expect(files).toContainEqual({ path: join(cwd, 'plain.mts'), key: contentKey(source) });
    appendFileSync(w.path('plain.mts'), '// edited');
    reveal('plain.mts');
    await w.prompt('plain.mts differs from the file that was recorded');
  });

  it('shows its values, answers for a line, and says that a file differs', async () => {
    const w = await openForeign('values');
    const [file, local] = [`${storedProject}/terms.mjs`, w.path('terms.mjs')];
    await w.edit('terms.mjs', 2);
    const value = { row: 8, name: 'coupon', text: '1', shortText: '1', isObject: false };
    const calls = [{ title: 'applyCoupon', isCut: false, lines: [{ file, line: 4, statement: 9, values: [value] }] }];
    const files = [{ file, key: contentKey(readFileSync(local, 'utf8').replaceAll('\n', '\r\n')) }];
    w.page.send({ kind: 'showValues', values: { numbering: 'n', calls, omittedCalls: 0, files, startedAt: '' } });
    expect([...w.decorations][0][local]).toMatchObject([{ renderOptions: { after: { contentText: 'coupon = 1' } } }]);
    await w.execute('askWhy');
    expect((await w.page.last('show')).target.question.files).toContain(file);
    appendFileSync(local, '// edited');
    w.page.send({ kind: 'reveal', location: { file, line: 4, column: 1 } });
    await w.prompt('terms.mjs differs from the file that was recorded');
  });
});

it('a run of this window outside the workspace does not lead to another file of the same name', async () => {
  const w = openWindow();
  const file = join(makeProject(), 'wrong.ts');
  await (await w.startRun(file)).end('wrong');
  (await w.timeline()).send({ kind: 'reveal', location: { file, line: 7, column: 1 } });
  await w.prompt('outside this workspace');
});

it('a terminal records into the storage if the folder for traces is refused, and says so', async () => {
  const w = openWindow({ files: { 'empty.cjs': '' }, settings: { openTimeline: 'never', findings: 'never' } });
  mkdirSync(w.path('.trace-concurrency'));
  chmodSync(w.path('.trace-concurrency'), 0o777);
  await w.execute('startRecordingTerminals');
  await start(w.folder, process.execPath, ['empty.cjs'], { ...process.env, ...w.context.environmentVariableCollection.variables }).ended;
  await w.prompt(`The trace is saved to ${join(w.storage, 'workspace')} instead`);
  await until(() => w.rows()[0]?.contextValue === 'run ended');
});

it('the variable that makes Electron a Node.js reaches no search, tool or MCP server', async () => {
  useVariable('ELECTRON_RUN_AS_NODE', '1');
  const w = openWindow();
  const { child } = startCommandLine('sh', ['-c', 'echo "[$ELECTRON_RUN_AS_NODE]"'], w.folder, {});
  expect(await text(child.stdout)).toBe('[]\n');
  expect((await w.servers.get('traceConcurrency.mcp').resolveMcpServerDefinition()).env).toEqual({ ELECTRON_RUN_AS_NODE: null });
});

it.each([undefined, {}])('an editor whose API for agents is %j has the commands', async (lm) => {
  const w = openWindow();
  w.deactivate();
  const { activate, unload } = loadExtension({ ...w.vscode, lm }, {});
  onTestFinished(unload);
  activate(w.context);
  expect(await w.vscode.commands.getCommands()).toContain('traceConcurrency.runCurrentFile');
});

it('leaves Ctrl+K to an editor that has moved its chords to another key', async () => {
  const w = openWindow();
  await vi.waitFor(() => expect(w.contexts.hasChordKeys).toBe(true));
  w.deactivate();
  w.vscode.commands.registerCommand('workbench.action.keychord.leader', () => {});
  const { activate, unload } = loadExtension(w.vscode, {});
  onTestFinished(unload);
  activate(w.context);
  await vi.waitFor(() => expect(w.contexts.hasChordKeys).toBe(false));

  const { keybindings } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).contributes;
  const chords = keybindings.filter(({ key }) => key.startsWith('ctrl+k '));
  expect(chords.filter(({ when }) => !when.startsWith('traceConcurrency.hasChordKeys && '))).toEqual([]);
});
