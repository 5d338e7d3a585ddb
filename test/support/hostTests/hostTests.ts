// The tests that run both in VS Code and against its stand-in, with real programs. They use only the API, and share one workspace.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type * as Vscode from 'vscode';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { waitFor } from '../vscode/waitFor.ts';
import { waitForPids } from '../vscode/workspaceFiles.ts';
import { type Host, startProgram, traceOf, withSettings } from './hostTest.ts';

/** The row of a running program in Runs. Without one, a command asks which program is meant if the previous one is still ending. */
function rowOf({ workspace }: Host, name: string): object {
  const traces = join(workspace, '.trace-concurrency');
  return {
    kind: 'run',
    run: {
      file: join(
        traces,
        readdirSync(traces)
          .find((each) => each.includes(name))!
          .replace(/-run$/, ''),
      ),
    },
  };
}

/** Waits until `slow.ts` has run enough rounds to react to a pause or its end, however slow the machine is. */
async function waitForRounds({ workspace }: Host): Promise<void> {
  const ping = join(workspace, 'ping');
  for (let round = 0; round < 8; round++) {
    writeFileSync(ping, '');
    await waitFor(() => !existsSync(ping), 'a round of the program');
  }
}

/** Waits until the problems of a file are at these lines. A busy machine can add stalls to that of the function `busy`. */
function waitForProblems({ vscode }: Host, uri: Vscode.Uri, lines: readonly number[]): Promise<readonly Vscode.Diagnostic[]> {
  return waitFor(() => {
    const own = vscode.languages.getDiagnostics(uri).filter(({ source }) => source?.startsWith('Trace Concurrency · '));
    const problems = own.filter(({ message }) => !/block(ed|ing) the event loop/.test(message) || message.startsWith('busy blocked'));
    problems.sort((a, b) => a.range.start.line - b.range.start.line);
    assert.deepEqual(
      problems.map(({ range }) => range.start.line + 1),
      lines,
    );
    return problems;
  }, `problems at the lines ${lines}`);
}

async function invokeTool({ vscode }: Host, name: string, input: object): Promise<string> {
  const { content } = await vscode.lm.invokeTool(name, { input, toolInvocationToken: undefined });
  return content.map((part) => (part instanceof vscode.LanguageModelTextPart ? part.value : '')).join('');
}

export const hostTests: Readonly<Record<string, (host: Host) => Promise<void>>> = {
  async 'registers every command of its manifest'({ vscode }) {
    const extension = vscode.extensions.getExtension('trace-concurrency.trace-concurrency')!;
    await extension.activate();
    const registered = await vscode.commands.getCommands(true);
    const contributed = extension.packageJSON.contributes.commands.map(({ command }) => command);
    assert.ok(contributed.length > 5);
    assert.deepEqual(
      contributed.filter((command) => !registered.includes(command)),
      [],
    );
  },

  async 'shows code lenses in programs, but not in modules or if the setting disables them'(host) {
    const { vscode, workspace } = host;
    // VS Code releases the commands of this result after 100 ms, so only the lines can be relied on.
    const linesOf = async (name: string): Promise<readonly number[]> => {
      const { uri } = await vscode.workspace.openTextDocument(join(workspace, name));
      const lenses = await vscode.commands.executeCommand<Vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri);
      return lenses.map(({ range }) => range.start.line + 1);
    };
    writeFileSync(join(workspace, 'module.ts'), 'export function load(): void {}\n');
    await waitFor(async () => String(await linesOf('wrong.ts')) === '25,25', 'the lenses of the program');
    assert.deepEqual(await linesOf('module.ts'), []);
    await withSettings(host, { codeLens: false }, async () => assert.deepEqual(await linesOf('wrong.ts'), []));
  },

  async 'runs a TypeScript file with the arguments and the environment of the settings, and writes a complete trace'(host) {
    const [words, greeting] = [['one', 'with "quotes" and spaces'], 'olá'];
    await withSettings(host, { arguments: words, environment: { GREETING: greeting } }, () => startProgram(host, 'report.ts'));
    const { manifest, damage } = readRecordedRun(await traceOf(host, 'report'));
    // On Windows, the editor's path has the drive letter in lower case, and `relative` ignores the case.
    assert.deepEqual([damage, manifest.ended?.code, relative(host.workspace, manifest.command[0])], [null, 0, 'report.ts']);
    assert.deepEqual(JSON.parse(readFileSync(join(host.workspace, 'report.json'), 'utf8')), { words, greeting });
  },

  async 'Stop Program ends the program with all its child processes and keeps the trace'(host) {
    await startProgram(host, 'family.ts');
    const pids = await waitForPids(host.workspace);
    assert.equal(pids.filter(isRunning).length, 3);
    await host.vscode.commands.executeCommand('traceConcurrency.stop', rowOf(host, 'family'));
    await waitFor(() => !pids.some(isRunning), 'the three processes to end');
    assert.equal(readRecordedRun(await traceOf(host, 'family')).manifest.ended?.signal, 'SIGTERM');
  },

  async 'pauses and resumes the recording of a running program'(host) {
    await startProgram(host, 'slow.ts');
    for (const command of ['pauseRecording', 'resumeRecording']) {
      await waitForRounds(host);
      await host.vscode.commands.executeCommand(`traceConcurrency.${command}`, rowOf(host, 'slow'));
    }
    await waitForRounds(host);
    writeFileSync(join(host.workspace, 'enough'), '');
    assert.match(loadTrace(await traceOf(host, 'slow')).trace.header.gaps.join('\n'), /^.*recording was paused.*$/);
  },

  async 'shows problems while the program runs and all of them at its end, and a comment or a setting silences one'(host) {
    const { vscode, workspace } = host;
    const { uri } = await vscode.workspace.openTextDocument(join(workspace, 'wrong.ts'));
    rmSync(join(workspace, 'enough'), { force: true });
    await withSettings(host, { findings: 'whileRunning' }, () => startProgram(host, 'wrong.ts'));
    await waitForProblems(host, uri, [16, 22]);
    writeFileSync(join(workspace, 'enough'), '');
    const [never] = await waitForProblems(host, uri, [7, 16, 22]);
    assert.equal(never.severity, vscode.DiagnosticSeverity.Warning);
    assert.deepEqual(
      never.relatedInformation?.map(({ location, message }) => [location.range.start.line + 1, message]),
      [[11, '2 calls of waits are waiting for it here']],
    );
    const actions = await vscode.commands.executeCommand<Vscode.CodeAction[]>('vscode.executeCodeActionProvider', uri, never.range);
    await vscode.workspace.applyEdit(actions.find(({ title }) => title === 'Ignore never-settled for this line')!.edit!);
    await waitForProblems(host, uri, [17, 23]);
    const undo = new vscode.WorkspaceEdit();
    undo.delete(uri, new vscode.Range(6, 0, 7, 0));
    await vscode.workspace.applyEdit(undo);
    await vscode.workspace.save(uri);
    await withSettings(host, { ignoredRules: ['unhandled-rejection'] }, async () => void (await waitForProblems(host, uri, [7, 22])));
    await waitForProblems(host, uri, [7, 16, 22]);
  },

  async 'language model tools record a program with the settings, and answer questions about it'(host) {
    const program = '\nasync function lock() { await new Promise(() => {}); }\nlock();\nconsole.log(process.env.GREETING);';
    writeFileSync(join(host.workspace, 'agent.cjs'), program);
    await withSettings(host, { environment: { GREETING: 'olá' } }, async () => {
      assert.match(
        await invokeTool(host, 'traceConcurrency_record', { command: ['agent.cjs'], timeoutSeconds: 600 }),
        /`agent.cjs:2`.*olá$/s,
      );
    });
    assert.match(await invokeTool(host, 'traceConcurrency_explain_wait', { target: 'lock' }), /still waiting.*`agent.cjs:2`/);
    await assert.rejects(invokeTool(host, 'traceConcurrency_findings', { trace: 'none.ctrace' }), /none\.ctrace/);
  },
};

/** The settings of the user under which these tests run. */
export const hostSettings = { openTimeline: 'never', findings: 'never', timingsInSource: false, heapSnapshot: false };
