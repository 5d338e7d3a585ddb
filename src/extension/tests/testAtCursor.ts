// The program that runs the test at a line, or at the cursor.

import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import * as vscode from 'vscode';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { FindTest } from '../../model/source/testLocation.ts';
import { pathOf } from '../pathOf.ts';
import { currentFile, type Program } from '../program.ts';
import { testCommand } from './testCommand.ts';

/** Outside of tests and suites, the program runs the whole file. Shows a message and returns undefined if nothing can be run. */
export async function testAtCursor(dist: string): Promise<Program | undefined> {
  const file = await currentFile(undefined);
  return file === null ? undefined : testAtLine(dist, file, cursorLineIn(file));
}

/** Starts at 0. Null if the file is not visible. */
export function cursorLineIn(file: vscode.Uri): number | null {
  const { activeTextEditor, visibleTextEditors } = vscode.window;
  const editor = [activeTextEditor, ...visibleTextEditors].find((each) => each?.document.uri.toString() === file.toString());
  return editor?.selection.active.line ?? null;
}

/** Like {@link testAtCursor}. `line` starts at 0, and is null for the whole file. */
export async function testAtLine(dist: string, file: vscode.Uri, line: number | null): Promise<Program | undefined> {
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
