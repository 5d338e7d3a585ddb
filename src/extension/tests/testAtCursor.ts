// The program that runs the test at a line, or at the cursor.

import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import * as vscode from 'vscode';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { FindTest } from '../../model/source/testLocation.ts';
import { pathOf } from '../pathOf.ts';
import { currentFile, type Program, programOfFile } from '../program.ts';
import { isTestFile } from './findTestLines.ts';
import { describeProject, testCommand } from './testCommand.ts';

/**
 * Outside of tests and suites, the program runs the whole file. Shows a message and returns undefined if nothing can be run.
 * @param target - a file, or an item of any test controller; else the cursor applies
 * @param line - in that file, from 0
 */
export async function testOfTarget(
  dist: string,
  target?: unknown,
  line?: unknown,
): Promise<{ program: Program; file: vscode.Uri } | undefined> {
  const item = target instanceof vscode.Uri ? undefined : (target as Partial<vscode.TestItem> | undefined);
  const file = await currentFile(target instanceof vscode.Uri ? target : item?.uri);
  if (file === null) return undefined;
  // The item of a file has no range.
  const chosenLine = item?.uri === undefined ? (typeof line === 'number' ? line : cursorLineIn(file)) : (item.range?.start.line ?? null);
  const program = await testAtLine(dist, file, chosenLine);
  return program && { program, file };
}

/** Whether the file has tests, and it or its project names their runner. */
export function needsRunner(document: vscode.TextDocument): boolean {
  const source = document.getText();
  return isTestFile(source) && describeProject(pathOf(document.uri), source).runner !== null;
}

/** What running a whole file means: its tests under their runner, or else the file as a program. Undefined after a message. */
export async function programOfSource(dist: string, file: vscode.Uri): Promise<Program | undefined> {
  return needsRunner(await vscode.workspace.openTextDocument(file)) ? testAtLine(dist, file, null) : programOfFile(file);
}

/** Starts at 0. Null if the file is not visible. */
function cursorLineIn(file: vscode.Uri): number | null {
  const { activeTextEditor, visibleTextEditors } = vscode.window;
  const editor = [activeTextEditor, ...visibleTextEditors].find((each) => each?.document.uri.toString() === file.toString());
  return editor?.selection.active.line ?? null;
}

/** Like {@link testOfTarget}. `line` starts at 0, and is null for the whole file. */
async function testAtLine(dist: string, file: vscode.Uri, line: number | null): Promise<Program | undefined> {
  const source = (await vscode.workspace.openTextDocument(file)).getText();
  // Loaded on demand, because the parser would slow down the activation.
  const bundle = join(dist, 'transform.cjs');
  const { findTest } = createRequire(bundle)(bundle) as { readonly findTest: FindTest };
  // The runner reports syntax errors.
  const test = line === null ? null : valueOrNull(() => findTest(source, pathOf(file), line + 1));
  const command = testCommand(pathOf(file), source, test);
  const fileName = basename(pathOf(file));
  if (command === null) {
    void vscode.window.showInformationMessage(
      vscode.l10n.t('No test runner found for {0}. Install Vitest, Jest, Mocha or Playwright Test, or import node:test.', fileName),
    );
    return undefined;
  }
  const name = test?.titles.at(-1)?.join('…') ?? fileName;
  return { ...command, name, kind: 'command', folder: vscode.workspace.getWorkspaceFolder(file) };
}
