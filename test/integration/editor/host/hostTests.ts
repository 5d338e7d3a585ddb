// Extension host tests of activation, runs, traces and timeline tabs.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { manifestFileName } from '../../../../src/model/contract/launch.ts';
import { readRun } from '../../../../src/model/stored/recordedRun.ts';
import { type HostTest, type HostTestContext, waitFor } from './hostTest.ts';

const id = 'trace-concurrency.trace-concurrency';
const viewType = 'traceConcurrency.timeline';

/** Runs a program with the command Run Current File. Resolves with the path of its trace after it has ended. */
export function runProgram(context: HostTestContext, name: string): Promise<string> {
  return nextTrace(context, () => startProgram(context, name));
}

export async function startProgram({ vscode, workspace }: HostTestContext, name: string): Promise<void> {
  await vscode.commands.executeCommand('traceConcurrency.runCurrentFile', vscode.Uri.file(join(workspace, name)));
}

/** Resolves with the path of the first trace that is written after `cause` was called. */
export async function nextTrace({ workspace }: HostTestContext, cause: () => PromiseLike<unknown>): Promise<string> {
  const before = new Set(tracesIn(workspace));
  await cause();
  return waitFor(() => tracesIn(workspace).find((trace) => !before.has(trace)), 'the trace', 30_000);
}

function tracesIn(workspace: string): readonly string[] {
  const folder = join(workspace, '.trace-concurrency');
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith('.ctrace'))
    .map((name) => join(folder, name));
}

/** The path that the trace of a running program will have. */
export function liveTrace(workspace: string, program: string): string | undefined {
  const folder = join(workspace, '.trace-concurrency');
  return readdirSync(folder)
    .filter((name) => name.includes(`-${program}`) && name.endsWith('.ctrace-run') && existsSync(join(folder, name, manifestFileName)))
    .map((name) => join(folder, name.replace(/-run$/, '')))
    .find((trace) => !existsSync(trace));
}

/** The row of a running program in Runs. A command without one asks which program is meant if the previous one is still ending. */
export function rowOfRun(workspace: string, program: string): object {
  return { kind: 'run', run: { file: liveTrace(workspace, program) } };
}

export function timelineTabs({ vscode }: HostTestContext): readonly string[] {
  return vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .flatMap(({ input }) => (input instanceof vscode.TabInputCustom && input.viewType === viewType ? [input.uri.fsPath] : []));
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return !/^\d+ \(.*\) Z/s.test(readFileSync(`/proc/${pid}/stat`, 'latin1'));
  } catch {
    return false;
  }
}

export const hostTests: readonly HostTest[] = [
  {
    name: 'activates on demand and registers every command of its manifest',
    async run({ vscode }) {
      const extension = vscode.extensions.getExtension(id);
      assert.ok(extension, 'the extension is installed');
      assert.equal(extension.isActive, false);
      await extension.activate();
      const registered = new Set(await vscode.commands.getCommands(true));
      const contributed = (extension.packageJSON.contributes.commands as { command: string }[]).map(({ command }) => command);
      assert.ok(contributed.length > 5);
      assert.deepEqual(
        contributed.filter((command) => !registered.has(command)),
        [],
      );
    },
  },
  {
    name: 'runs a TypeScript file and writes a complete trace',
    async run(context) {
      const trace = await runProgram(context, 'two words.ts');
      const { manifest, damage } = readRun(readFileSync(trace));
      assert.equal(damage, null);
      assert.deepEqual(manifest.ended && { code: manifest.ended.code, signal: manifest.ended.signal }, { code: 0, signal: null });
      assert.equal(manifest.command[0], join(context.workspace, 'two words.ts'));
      assert.equal(loadTrace(trace).trace.threads.length, 1);
    },
  },
  {
    name: 'passes the arguments and environment variables of the settings to the program',
    async run(context) {
      const { vscode, workspace } = context;
      const settings = vscode.workspace.getConfiguration('traceConcurrency', vscode.Uri.file(workspace));
      await settings.update('arguments', ['one', 'with "quotes" and spaces'], vscode.ConfigurationTarget.Workspace);
      await settings.update('environment', { GREETING: 'olá' }, vscode.ConfigurationTarget.Workspace);
      await runProgram(context, 'report.ts');
      const printed = JSON.parse(readFileSync(join(workspace, 'report.json'), 'utf8')) as unknown;
      assert.deepEqual(printed, { words: ['one', 'with "quotes" and spaces'], greeting: 'olá' });
      await settings.update('arguments', undefined, vscode.ConfigurationTarget.Workspace);
      await settings.update('environment', undefined, vscode.ConfigurationTarget.Workspace);
    },
  },
  {
    name: 'Stop Program ends the program with all its child processes and keeps the trace',
    async run(context) {
      const { vscode, workspace } = context;
      rmSync(join(workspace, 'pids.json'), { force: true });
      const running = runProgram(context, 'family.ts');
      const pids = await waitFor(
        () =>
          existsSync(join(workspace, 'pids.json')) ? (JSON.parse(readFileSync(join(workspace, 'pids.json'), 'utf8')) as number[]) : null,
        'the process ids',
      );
      assert.equal(pids.length, 3);
      assert.deepEqual(pids.filter(isAlive), pids);
      await vscode.commands.executeCommand('traceConcurrency.stop', rowOfRun(workspace, 'family'));
      await waitFor(() => !pids.some(isAlive), 'the three processes to end');
      const { manifest } = readRun(readFileSync(await running));
      assert.equal(manifest.ended?.signal, 'SIGTERM');
    },
  },
  {
    name: 'the buttons of a timeline restart and stop the program of its trace',
    async run(context) {
      const { vscode, workspace } = context;
      const findLive = (): string | undefined => liveTrace(workspace, 'slow');
      rmSync(join(workspace, 'enough'), { force: true });
      const running = runProgram(context, 'slow.ts');
      const first = await waitFor(findLive, 'the first run');
      await vscode.commands.executeCommand('traceConcurrency.runAgainFromTrace', vscode.Uri.file(first));
      assert.equal(await running, first);
      const second = await waitFor(findLive, 'the second run');
      await vscode.commands.executeCommand('traceConcurrency.stopRunOfTrace', vscode.Uri.file(second));
      await waitFor(() => existsSync(second), 'the second trace');
      assert.deepEqual(
        [first, second].map((trace) => readRun(readFileSync(trace)).manifest.ended?.signal),
        ['SIGTERM', 'SIGTERM'],
      );
    },
  },
  {
    name: 'deletes old traces as configured, except renamed ones',
    async run(context) {
      const { vscode, workspace } = context;
      const folder = join(workspace, '.trace-concurrency');
      mkdirSync(folder, { recursive: true });
      const old = ['2020-01-01T00-00-00-a.ctrace', '2020-01-02T00-00-00-b.ctrace'].map((name) => join(folder, name));
      const named = join(folder, 'the one that hung.ctrace');
      for (const path of [...old, named]) writeFileSync(path, 'x');
      const settings = vscode.workspace.getConfiguration('traceConcurrency', vscode.Uri.file(workspace));
      await settings.update('keepRuns', 1, vscode.ConfigurationTarget.Workspace);
      const trace = await runProgram(context, 'two words.ts');
      await waitFor(() => tracesIn(workspace).length === 2, 'the old traces to be deleted');
      assert.deepEqual([...tracesIn(workspace)].sort(), [trace, named].sort());
      await settings.update('keepRuns', undefined, vscode.ConfigurationTarget.Workspace);
      rmSync(named);
    },
  },
];
