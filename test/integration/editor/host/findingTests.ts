// Extension host tests of findings in the Problems panel, the code lens and recording settings.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type * as Vscode from 'vscode';
import { readRun } from '../../../../src/model/stored/recordedRun.ts';
import { type HostTest, type HostTestContext, waitFor, withSettings } from './hostTest.ts';
import { liveTrace, nextTrace, rowOfRun, runProgram, startProgram, timelineTabs } from './hostTests.ts';

const source = 'Trace Concurrency';

function problemsOf({ vscode, workspace }: HostTestContext, name: string): readonly Vscode.Diagnostic[] {
  const problems = vscode.languages.getDiagnostics(vscode.Uri.file(join(workspace, name))).filter((problem) => problem.source === source);
  // On a busy machine, there may be additional stalls, and a stall may be reported while it still lasts.
  return problems.filter(({ message }) => !/block(ed|ing) the event loop/.test(message) || message.startsWith('busy blocked'));
}

/** Waits until wrong.ts has `count` problems. @throws Error that lists the actual problems */
async function waitForProblems(context: HostTestContext, count: number, what: string): Promise<void> {
  await waitFor(() => problemsOf(context, 'wrong.ts').length === count, what).catch((error: Error) => {
    throw new Error(`${error.message}; there are ${JSON.stringify(describeProblems(problemsOf(context, 'wrong.ts')))}`);
  });
}

/** Returns line number and message of each problem, with `T` instead of durations, and without the effects of a busy machine. */
function describeProblems(problems: readonly Vscode.Diagnostic[]): readonly string[] {
  return problems
    .map(
      ({ range, message }) =>
        `${range.start.line + 1} ${message.replaceAll(/\d[\d.]* (?:s|ms)/g, 'T').replace(', T of it because the machine was busy', '')}`,
    )
    .toSorted();
}

const expectedProblems = [
  '16 Unhandled rejection in fails: Error: boom',
  '22 busy blocked the event loop for T.',
  '7 2 calls of hang never settled: they were still waiting when the program ended.',
].toSorted();

async function lensesOf({ vscode, workspace }: HostTestContext, name: string): Promise<readonly Vscode.CodeLens[]> {
  const document = await vscode.workspace.openTextDocument(join(workspace, name));
  const lenses = await vscode.commands.executeCommand<Vscode.CodeLens[]>('vscode.executeCodeLensProvider', document.uri);
  return lenses.filter(({ command }) => command?.command === 'traceConcurrency.runCurrentFile');
}

const rejectingProgram = `const { existsSync, writeFileSync } = require('node:fs');
process.on('unhandledRejection', () => writeFileSync('rejected', ''));
(async function fails() { throw new Error('boom'); })();
const timer = setInterval(() => existsSync('enough') && clearInterval(timer), 20);`;

export const findingTests: readonly HostTest[] = [
  {
    name: 'shows findings in the Problems panel while the program runs, and all of them at the end',
    async run(context) {
      const { vscode, workspace } = context;
      rmSync(join(workspace, 'enough'), { force: true });
      const running = runProgram(context, 'wrong.ts');
      await waitForProblems(context, 2, 'the findings so far');
      assert.deepEqual(
        describeProblems(problemsOf(context, 'wrong.ts')),
        expectedProblems.filter((words) => !words.includes('never settled')),
      );
      writeFileSync(join(workspace, 'enough'), '');
      await running;
      await waitForProblems(context, 3, 'what never settled');
      assert.deepEqual(describeProblems(problemsOf(context, 'wrong.ts')), expectedProblems);
      const [never] = problemsOf(context, 'wrong.ts').filter(({ message }) => message.includes('never settled'));
      assert.equal(never?.severity, vscode.DiagnosticSeverity.Warning);
      assert.deepEqual(
        never.relatedInformation?.map(({ location, message }) => [location.range.start.line + 1, message]),
        [[11, '2 calls of waits are waiting for it here']],
      );
    },
  },
  {
    name: 'the code action of a problem shows its evidence on the timeline',
    async run(context) {
      const { vscode, workspace } = context;
      await vscode.commands.executeCommand('workbench.action.closeAllEditors');
      const { uri } = await vscode.workspace.openTextDocument(join(workspace, 'wrong.ts'));
      const [problem] = problemsOf(context, 'wrong.ts');
      assert.ok(problem);
      const actions = await vscode.commands.executeCommand<Vscode.CodeAction[]>('vscode.executeCodeActionProvider', uri, problem.range);
      const ownActions = actions.filter(({ command }) => command?.command === 'traceConcurrency.showFinding');
      assert.equal(ownActions.length, 1);
      assert.equal(typeof problem.code === 'object' && problem.code.target.scheme, 'command');
      await vscode.commands.executeCommand(ownActions[0].command!.command, ...(ownActions[0].command!.arguments ?? []));
      await waitFor(() => timelineTabs(context).some((path) => path.endsWith('wrong.ctrace')), 'the timeline');
    },
  },
  {
    name: 'quick fixes silence a finding by a comment or a setting, until they are undone',
    async run(context) {
      const { vscode, workspace } = context;
      const { uri } = (await vscode.window.showTextDocument(vscode.Uri.file(join(workspace, 'wrong.ts')))).document;
      const lines = (): string =>
        problemsOf(context, 'wrong.ts')
          .map(({ range }) => range.start.line + 1)
          .join();
      const actions = await vscode.commands.executeCommand<Vscode.CodeAction[]>(
        'vscode.executeCodeActionProvider',
        uri,
        new vscode.Range(6, 0, 6, 0),
      );
      const [explain, byComment, bySetting] = actions.filter(({ title }) => title.includes('never-settled'));
      assert.match(readFileSync(explain.command!.arguments![0].fsPath, 'utf8'), /^# never-settled/);
      const before = lines();
      await vscode.workspace.applyEdit(byComment.edit!);
      await waitFor(() => /^17,\d+$/.test(lines()), 'the other problems, one line further down');
      const undo = new vscode.WorkspaceEdit();
      undo.delete(uri, new vscode.Range(6, 0, 7, 0));
      await vscode.workspace.applyEdit(undo);
      await vscode.workspace.save(uri);
      await waitFor(() => lines() === before, 'all problems');
      await vscode.commands.executeCommand(bySetting.command!.command, ...bySetting.command!.arguments!);
      await waitForProblems(context, 2, 'the effect of the setting');
      await vscode.workspace.getConfiguration('traceConcurrency', uri).update('ignoredRules', undefined);
      await waitForProblems(context, 3, 'all problems');
    },
  },
  {
    name: 'the next run of a program replaces its problems, even without a timeline',
    async run(context) {
      const { vscode } = context;
      await vscode.commands.executeCommand('workbench.action.closeAllEditors');
      await withSettings(context, { findings: 'afterwards' }, async () => {
        await runProgram(context, 'wrong.ts');
        await waitForProblems(context, 3, 'the problems of the second run');
        assert.deepEqual(describeProblems(problemsOf(context, 'wrong.ts')), expectedProblems);
        assert.deepEqual(timelineTabs(context), []);
      });
      await withSettings(context, { findings: 'never' }, async () => {
        await runProgram(context, 'wrong.ts');
        assert.deepEqual(problemsOf(context, 'wrong.ts'), []);
      });
    },
  },
  {
    name: 'after a restart, the analysis of the earlier run adds no problems',
    async run(context) {
      const { vscode, workspace } = context;
      rmSync(join(workspace, 'enough'), { force: true });
      writeFileSync(join(workspace, 'rejects.cjs'), rejectingProgram);
      await withSettings(context, { findings: 'afterwards' }, () => startProgram(context, 'rejects.cjs'));
      await waitFor(() => existsSync(join(workspace, 'rejected')), 'the rejection');
      await withSettings(context, { findings: 'never' }, async () => {
        await nextTrace(context, async () => {
          await vscode.commands.executeCommand('traceConcurrency.stop', rowOfRun(workspace, 'rejects'));
          await startProgram(context, 'rejects.cjs');
        });
        await nextTrace(context, async () => writeFileSync(join(workspace, 'enough'), ''));
      });
      // This analysis starts after that of the stopped run.
      const file = await runProgram(context, 'two words.ts');
      await vscode.commands.executeCommand('traceConcurrency.showFindings', { kind: 'run', run: { file } });
      assert.deepEqual(problemsOf(context, 'rejects.cjs'), []);
      await vscode.commands.executeCommand('notifications.clearAll');
    },
  },
  {
    name: 'problems disappear when their trace is deleted',
    async run(context) {
      const { workspace } = context;
      writeFileSync(join(workspace, 'enough'), '');
      const trace = await runProgram(context, 'wrong.ts');
      await waitForProblems(context, 3, 'the problems');
      const shortDelay = (): Promise<void> => new Promise((resume) => setTimeout(resume, 500));
      // VS Code starts watching the folder with a delay, and ignores files that exist only briefly. Create and delete the
      // trace until it has noticed.
      await waitFor(async () => {
        writeFileSync(trace, '');
        await shortDelay();
        rmSync(trace);
        await shortDelay();
        return problemsOf(context, 'wrong.ts').length === 0;
      }, 'the end of the problems');
    },
  },
  {
    name: 'after Clear Findings, a run adds only new problems, and Show Findings lists all again',
    async run(context) {
      const { vscode, workspace } = context;
      rmSync(join(workspace, 'enough'), { force: true });
      const running = runProgram(context, 'wrong.ts');
      await waitForProblems(context, 2, 'the findings so far');
      await vscode.commands.executeCommand('traceConcurrency.clearFindings');
      assert.deepEqual(problemsOf(context, 'wrong.ts'), []);
      writeFileSync(join(workspace, 'enough'), '');
      const file = await running;
      await waitFor(() => problemsOf(context, 'wrong.ts').length > 0, 'what never settled');
      assert.deepEqual(
        describeProblems(problemsOf(context, 'wrong.ts')),
        expectedProblems.filter((words) => words.includes('never settled')),
      );
      await vscode.commands.executeCommand('traceConcurrency.showFindings', { kind: 'run', run: { file } });
      assert.deepEqual(describeProblems(problemsOf(context, 'wrong.ts')), expectedProblems);
    },
  },
  {
    name: 'reports no problems in files outside the workspace',
    async run(context) {
      const { vscode, workspace } = context;
      await vscode.commands.executeCommand('traceConcurrency.clearFindings');
      const outside = mkdtempSync(join(tmpdir(), 'outside-'));
      const program = join(outside, 'wrong.ts');
      const trace = join(workspace, 'given.ctrace');
      writeFileSync(program, readFileSync(join(workspace, 'wrong.ts')));
      writeFileSync(join(outside, 'enough'), '');
      const extension = vscode.extensions.getExtension('trace-concurrency.trace-concurrency')!;
      execFileSync(process.execPath, [join(extension.extensionPath, 'dist/cli.cjs'), 'run', '--quiet', '--out', trace, program], {
        cwd: outside,
        env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      });
      await vscode.commands.executeCommand('traceConcurrency.showFindings', { kind: 'run', run: { file: trace } });
      const found = vscode.languages.getDiagnostics().filter(([, list]) => list.some((problem) => problem.source === source));
      assert.deepEqual(
        found.filter(([uri]) => uri.fsPath !== trace),
        [],
      );
      rmSync(trace);
      rmSync(outside, { recursive: true });
    },
  },
  {
    name: 'lists a finding without a location under its trace',
    async run(context) {
      const { vscode, workspace } = context;
      writeFileSync(join(workspace, 'nowhere.cjs'), "\nthrow 'no stack';\n");
      const trace = vscode.Uri.file(await runProgram(context, 'nowhere.cjs'));
      await waitFor(() => vscode.languages.getDiagnostics(trace).some(({ message }) => message.includes('no stack')), 'the problem');
      assert.deepEqual(problemsOf(context, 'nowhere.cjs'), []);
    },
  },
  {
    name: 'a run keeps its problems if its program is started a second time, and each is listed once',
    async run(context) {
      const { vscode, workspace } = context;
      rmSync(join(workspace, 'enough'), { force: true });
      await startProgram(context, 'wrong.ts');
      await waitForProblems(context, 2, 'the findings so far');
      const first = liveTrace(workspace, 'wrong')!;
      await startProgram(context, 'wrong.ts');
      assert.equal(problemsOf(context, 'wrong.ts').length, 2);
      const tracesOfProblems = (): string[] =>
        problemsOf(context, 'wrong.ts').map(({ code }) => {
          const [trace] = JSON.parse(decodeURIComponent((code as { target: Vscode.Uri }).target.query));
          return vscode.Uri.parse(trace).fsPath;
        });
      await waitFor(() => !tracesOfProblems().includes(first), 'the same findings of the second run');
      assert.equal(tracesOfProblems().length, 2);
      const [second] = tracesOfProblems();
      writeFileSync(join(workspace, 'enough'), '');
      await waitFor(() => existsSync(first) && existsSync(second), 'both traces');
      await waitForProblems(context, 3, 'what never settled');
    },
  },
  {
    name: 'records at the level of the setting',
    isVariant: true,
    async run(context) {
      await withSettings(context, { level: 'watch' }, async () => {
        const { manifest } = readRun(readFileSync(await runProgram(context, 'two words.ts')));
        assert.equal(manifest.level, 'watch');
      });
    },
  },
  {
    name: 'shows a code lens in programs, but not in modules or if the setting disables it',
    async run(context) {
      const { vscode, workspace } = context;
      writeFileSync(join(workspace, 'module.ts'), 'export function load(): void {}\n');
      await vscode.workspace.openTextDocument(join(workspace, 'wrong.ts'));
      const lenses = await lensesOf(context, 'wrong.ts');
      assert.deepEqual(
        lenses.map(({ range, command }) => [range.start.line + 1, command?.title]),
        [[25, '$(graph-scatter) Run with Timeline']],
      );
      assert.deepEqual(await lensesOf(context, 'module.ts'), []);
      await withSettings(context, { codeLens: false }, async () => {
        assert.deepEqual(await lensesOf(context, 'wrong.ts'), []);
      });
      rmSync(join(workspace, 'module.ts'));
    },
  },
];
