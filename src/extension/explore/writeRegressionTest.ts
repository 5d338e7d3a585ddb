// The command Write a Regression Test: saves the generated files, opens the test, and offers to install the package that it needs.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { readFailure } from '../../host/explore/savedFailure.ts';
import { runNpm } from '../../host/nodes/runNpm.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { describeProject } from '../tests/testCommand.ts';
import { findAddCommand, findPackageFolder, packCommandLine } from './commandLinePackage.ts';
import type { ExploredProgram, FailedExploration } from './exploration.ts';
import { resetOptions } from './realServers.ts';
import { regressionTest } from './regressionTest.ts';

const runs = 30;

/** @param extension - the folder of the extension */
export async function writeRegressionTest({ program, failure, isInPlace }: FailedExploration, extension: string): Promise<void> {
  const { file, name, cwd } = program;
  const source = readFileSync(file, 'utf8');
  const { runner, isModulePackage } = describeProject(file, source);
  const args = program.kind === 'program' ? program.args : program.args.slice(1);
  const found = { schedule: readFailure(failure.file), seed: failure.seed, runs, isInPlace, reset: resetToCommit(program) };
  const request = { file, source, name, cwd, args, runner: runner ?? 'node:test', isModulePackage, home: homedir(), ...found };
  let files = regressionTest({ ...request, ordinal: 1 });
  for (let ordinal = 2; files.some(({ path }) => existsSync(path)); ordinal++) files = regressionTest({ ...request, ordinal });
  for (const { path, text } of files) writeFileSync(path, text, { flag: 'wx' });
  const [test, schedule] = files;
  await vscode.window.showTextDocument(vscode.Uri.file(test.path), { viewColumn: vscode.ViewColumn.One, preview: false });
  const message = vscode.l10n.t('This test fails until the cause is fixed. Commit it together with {0}.', basename(schedule.path));
  const isInstalled = valueOrNull(() => createRequire(file).resolve('trace-concurrency/package.json')) !== null;
  if (isInstalled) void vscode.window.showInformationMessage(message);
  else void offerToInstall(message, program, extension);
}

/** The test is committed, so it gets no command with a secret. A masked command would be another command. */
function resetToCommit(program: ExploredProgram): readonly string[] {
  const options = resetOptions(program);
  if (String(maskCommand(options)) === String(options)) return options;
  void vscode.window.showWarningMessage(
    vscode.l10n.t(
      'The test does not run your reset command, which contains a secret. Move the secret to an environment variable, and write the test again.',
    ),
  );
  return [];
}

async function offerToInstall(message: string, program: ExploredProgram, extension: string): Promise<void> {
  const install = vscode.l10n.t('Install');
  const offer = vscode.l10n.t('It needs trace-concurrency as a dev dependency, which the extension can install from a file in vendor/.');
  if ((await vscode.window.showWarningMessage(`${message} ${offer}`, install)) === install) await installPackage(program, extension);
}

/**
 * Adds the command line to the dev dependencies of a project, from the files of the extension.
 * Another package manager than npm gets its command in a terminal. Shows the result. @param extension - the folder of the extension
 */
async function installPackage({ file, folder, cwd }: ExploredProgram, extension: string): Promise<void> {
  const project = findPackageFolder(dirname(file), folder ? pathOf(folder.uri) : cwd);
  await withCancelableProgress(vscode.l10n.t('Installing trace-concurrency'), async (signal) => {
    try {
      await install(project, extension, signal);
    } catch (error) {
      if (!signal.aborted)
        void vscode.window.showErrorMessage(vscode.l10n.t('Could not install trace-concurrency: {0}', (error as Error).message));
    }
  });
}

async function install(project: string, extension: string, signal: AbortSignal): Promise<void> {
  const archive = await packCommandLine(extension, project, signal);
  const [manager, ...args] = findAddCommand(project, archive);
  if (manager !== 'npm') {
    const terminal = vscode.window.createTerminal({ name: manager, cwd: project });
    terminal.sendText([manager, ...args].join(' '));
    terminal.show(true);
    void vscode.window.showInformationMessage(
      vscode.l10n.t('{0} installs trace-concurrency in the terminal. Commit {1} too.', manager, archive),
    );
    return;
  }
  const failure = await runNpm(args, { cwd: project, environment: process.env, signal });
  if (failure !== null) throw new Error(failure);
  void vscode.window.showInformationMessage(vscode.l10n.t('trace-concurrency was installed. Commit {0} too.', archive));
}
