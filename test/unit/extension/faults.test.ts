// The editor's part of a search for faults, with a stand-in for VS Code: what a schedule may run, and the page of a result.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { runParagraphs, sentenceParts } from '../../../src/extension/faults/runStory.ts';
import { faultOf, findSchedule } from '../../../src/extension/faults/scheduleFiles.ts';
import { saveFailure } from '../../../src/host/explore/savedFailure.ts';
import type { FaultsReport } from '../../../src/model/schedule/report.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { isViewMessage } from '../../../src/protocol/editorMessages.ts';
import { faultSearchReport } from '../../../src/report/faultSearch.ts';
import { importWithEditor } from '../../support/importWithEditor.ts';
import { renderResult } from '../../support/resultPage.ts';
import { createStandIn } from '../../support/standIn/standIn.ts';

const root = mkdtempSync(join(tmpdir(), 'faults-'));
afterAll(() => rmSync(root, { recursive: true }));
const ask = vi.fn(async (..._: unknown[]): Promise<string | undefined> => undefined);
const { vscode } = createStandIn({ folders: [root] });
const { workspace } = vscode;
vscode.window.showWarningMessage = ask;
const { openSchedule } = await importWithEditor(vscode, () => import('../../../src/extension/faults/openSchedule.ts'));
beforeEach(() => {
  ask.mockReset();
  workspace.isTrusted = true;
});

const project = join(root, 'project');
mkdirSync(join(project, 'lessons'), { recursive: true });
writeFileSync(join(project, 'server.js'), '');
const path = join(project, 'lessons/one.schedule.json');
const saved = {
  summary: '',
  cwd: project,
  command: ['--start', 'node server.js'],
  isProgram: false,
  failure: null,
  seed: 0,
  faults: [],
  rules: { durationMs: 1, isEnding: false, failOn: [] },
  invariants: null,
  expectations: [],
  fields: {},
  node: 'start0',
  checksums: [],
};

it('an own schedule runs without a question, but not in Restricted Mode', async () => {
  saveFailure(path, saved);
  expect([(await openSchedule(path))?.tail, ask.mock.calls]).toEqual([[], []]);
  workspace.isTrusted = false;
  expect([await openSchedule(path), ask.mock.calls]).toEqual([null, [['Code does not run in Restricted Mode.']]]);
});

it('a schedule from elsewhere runs only after its command, its invariants and its folder were confirmed', async () => {
  writeFileSync(path, JSON.stringify({ ...saved, version: 2, runId: 'other', cwd: '/home/teacher', invariants: 'rules.js' }));
  expect(await openSchedule(path)).toBeNull();
  expect(ask.mock.calls[0][1]).toEqual({
    modal: true,
    detail: expect.stringMatching(/rules\.js.* --start "node server\.js"\n\nFolder: .*project$/),
  });
  ask.mockResolvedValue('Run');
  expect(await openSchedule(path)).toMatchObject({
    program: { cwd: project },
    tail: ['--invariants', join(project, 'rules.js'), ...saved.command],
  });
});

it('an own schedule asks before it loads an unusual file of invariants', async () => {
  saveFailure(path, { ...saved, invariants: '../other.js' });
  expect([await openSchedule(path), ask.mock.calls.length]).toEqual([null, 1]);
});

it('a trace finds its schedule, and the passing one has none of its faults', () => {
  saveFailure(path, saved);
  const found = ['one', 'one-failing', 'one-passing', 'two'].map((name) => findSchedule(join(project, `lessons/${name}.ctrace`)));
  expect(found).toEqual([{ path, isCalm: false }, { path, isCalm: false }, { path, isCalm: true }, null]);
});

it('a variation becomes a fault, and a step can hold no second line', () => {
  const variation = { node: 'start1', nth: 4, atNs: 2e6, to: '' };
  expect(faultOf({ ...variation, kind: 'reset' }, 0)).toEqual({ kind: 'reset', when: { event: 'from start1', nth: 4 }, ms: 0 });
  expect(faultOf({ ...variation, kind: 'crash', nth: 0 }, 5)).toEqual({ kind: 'crash', when: { atMs: 2 }, who: ['start1'], ms: 5 });
  expect(['a', 'a\nquit'].map((node) => isViewMessage({ kind: 'takeStep', request: { kind: 'crash', node } }))).toEqual([true, false]);
});

it('a sentence links its time and its lines, and its names are no HTML', () => {
  const text = translatableText('At {0}, {1}.', { ns: 120e6 }, '<b> (store.ts:41)');
  const sentences = [{ text, atMs: 120, places: [{ file: '/a/store.ts', line: 41, column: 1 }] }];
  const linksIn = () => sentenceParts(sentences[0], true).map(({ label }) => ({ label, follow() {} }));
  const paragraphs = runParagraphs({ schedule: 's', trace: 't', other: null, hasFailed: true, sentences, doubts: [] });
  expect(renderResult(paragraphs, { linksIn })).toMatch(/At <a [^>]*>120 ms<\/a>, &#60;b&#62; \(<a [^>]*>store.ts:41<\/a>\)/);
});

it('a stepped run that has held no message is no pass', () => {
  const run = { schedule: 's', trace: null, other: null, hasFailed: false, isUnchecked: true, sentences: [], doubts: [] };
  const page = renderResult(runParagraphs(run));
  expect(page).toContain('has no verdict');
  expect(page).not.toContain('does not fail');
});

it('a pass is green only without a doubt', () => {
  const pagesWith = (doubts: readonly ReturnType<typeof translatableText>[]) => {
    const tried = {
      nodes: [],
      faults: {},
      messages: [],
      simulatedMs: 1,
      invariants: ['one'],
      failOn: [],
      refused: [],
      sharedFiles: [],
      doubts,
    };
    const report = { kind: 'noFailure', error: null, runs: 7, durationMs: 1, isCanceled: false, tried: { ...tried, cutOffAfterMs: null } };
    const run = { schedule: 's', trace: null, other: null, hasFailed: false, sentences: [], doubts };
    return [runParagraphs(run), faultSearchReport(report)].map((paragraphs) => renderResult(paragraphs));
  };
  for (const page of pagesWith([])) expect(page).toContain('class="good"');
  for (const page of pagesWith([translatableText('{0} was always {1}.', 'leader', 'null')]))
    expect([page.includes('class="good"'), page]).toEqual([false, expect.stringContaining('leader was always null.')]);
});

it.each([
  [{}, false],
  [{ invariants: ['one leader'] }, true],
  [{ hasTests: true }, true],
])('a search for faults that has checked %j is green: %s. Otherwise it first says what it looked for', (checks, isGreen) => {
  const lists = { nodes: [], messages: [], invariants: [], failOn: [], refused: [], doubts: [] };
  const tried = { ...lists, faults: {}, simulatedMs: 1, cutOffAfterMs: null, ...checks };
  const paragraphs = faultSearchReport({ kind: 'noFailure', error: null, runs: 7, durationMs: 1, isCanceled: false, tried });
  expect(renderResult(paragraphs).includes('class="good"')).toBe(isGreen);
  expect(paragraphs[0][0].text).toMatch(isGreen ? /^No failure/ : /^The search looked only for crashes and hangs/);
});

it('a canceled search without a failure says what it has tried', () => {
  const tried = {
    nodes: ['a', 'b'],
    faults: { crash: 4 },
    messages: ['vote'],
    simulatedMs: 1,
    invariants: [],
    failOn: ['exit'],
    refused: [],
    sharedFiles: [],
    doubts: [],
    cutOffAfterMs: null,
  };
  const report = { kind: 'noFailure', error: null, runs: 7, durationMs: 1, isCanceled: true, tried } as unknown as FaultsReport;
  const page = renderResult(faultSearchReport(report));
  expect(page).toMatch(
    /canceled.*No failure in 7 runs.*Nodes: a, b.*vote.*crashes \(4\).*exit codes.*No invariant was checked.*does not prove/s,
  );
});
