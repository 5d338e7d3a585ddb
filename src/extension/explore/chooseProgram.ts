// Determines what to explore from the arguments of a command: a test, a test file or a program.

import * as vscode from 'vscode';
import { currentFile, type Program, programOfFile } from '../programs/program.ts';
import { findTestLines } from '../tests/findTestLines.ts';
import { cursorLineIn, testAt } from '../tests/testAtCursor.ts';
import type { ExploredProgram } from './exploration.ts';

/**
 * Both functions show a message and resolve to undefined if nothing can be run.
 * @param target - a file, or an item of any test controller; else the cursor applies
 * @param line - in that file, from 0
 */
export async function chooseTest(dist: string, target: unknown, line: unknown): Promise<ExploredProgram | undefined> {
  const item = target instanceof vscode.Uri ? undefined : (target as Partial<vscode.TestItem> | undefined);
  const file = await currentFile(target instanceof vscode.Uri ? target : item?.uri);
  if (file === null) return undefined;
  const chosenLine = item?.uri === undefined ? (typeof line === 'number' ? line : cursorLineIn(file)) : lineOfItem(item);
  const program = await testAt(dist, file, chosenLine);
  return program && toExplored(program, file);
}

export async function chooseFile(dist: string, target: unknown): Promise<ExploredProgram | undefined> {
  const file = await currentFile(target instanceof vscode.Uri ? target : undefined);
  if (file === null) return undefined;
  const hasTests = findTestLines((await vscode.workspace.openTextDocument(file)).getText()).length > 0;
  const program = hasTests ? await testAt(dist, file, null) : programOfFile(file);
  return program && toExplored(program, file);
}

/** A file of node:test also runs without `--test`. That saves a process in each run, and one that no debugger can attach to. */
function toExplored(program: Program, { fsPath }: vscode.Uri): ExploredProgram {
  const args = program.kind === 'command' ? program.args.filter((argument) => argument !== '--test') : program.args;
  return { ...program, args, file: fsPath };
}

/** The item of a file has no range. */
function lineOfItem({ range }: Partial<vscode.TestItem>): number | null {
  return range?.start.line ?? null;
}
