// The command Write a Regression Test: saves the generated files under unused names, and opens the test.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { readFailure } from '../../host/explore/savedFailure.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { describeProject } from '../tests/testCommand.ts';
import type { ExploredProgram, FailedExploration } from './exploration.ts';
import { installPackage } from './installPackage.ts';
import { regressionTest } from './regressionTest.ts';

const runs = 30;

/** @param extension - the folder of the extension */
export async function writeRegressionTest({ program, failure, isInPlace }: FailedExploration, extension: string): Promise<void> {
  const { file, name, cwd } = program;
  const source = readFileSync(file, 'utf8');
  const { runner, isModulePackage } = describeProject(file, source);
  const args = program.kind === 'program' ? program.args : program.args.slice(1);
  const found = { schedule: readFailure(failure.file), seed: failure.seed, runs, isInPlace };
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

async function offerToInstall(message: string, program: ExploredProgram, extension: string): Promise<void> {
  const install = vscode.l10n.t('Install');
  const offer = vscode.l10n.t('It needs trace-concurrency as a dev dependency, which the extension can install from a file in vendor/.');
  if ((await vscode.window.showWarningMessage(`${message} ${offer}`, install)) === install) await installPackage(program, extension);
}
