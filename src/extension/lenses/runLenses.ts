// The code lenses that run a program or a test, or search for its failure.

import * as vscode from 'vscode';
import type { CommandId } from '../commandTable.ts';
import { pathOf } from '../pathOf.ts';
import { isPackageFile, settingsSection } from '../settings.ts';
import { appOf } from '../subproject.ts';
import { findTestLines, type TestLine } from '../tests/findTestLines.ts';
import { needsRunner } from '../tests/testAtCursor.ts';
import { maxTextLength } from './fileContexts.ts';
import { findEntry } from './findEntry.ts';
import { isRoute, isServer } from './isServer.ts';
import { isPackageTarget } from './packageTargets.ts';

const languages = ['typescript', 'javascript', 'typescriptreact', 'javascriptreact'] as const;
const declarations = /\.d\.[cm]?ts$/;

export function registerRunLenses(): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const provider: vscode.CodeLensProvider = { onDidChangeCodeLenses: changed.event, provideCodeLenses: lensesOf };
  const selector = languages.map((language): vscode.DocumentFilter => ({ scheme: 'file', language }));
  return vscode.Disposable.from(
    changed,
    vscode.languages.registerCodeLensProvider(selector, provider),
    vscode.workspace.onDidGrantWorkspaceTrust(() => changed.fire()),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration(`${settingsSection}.codeLens`)) changed.fire();
    }),
  );
}

function lensesOf(document: vscode.TextDocument): vscode.CodeLens[] {
  if (!vscode.workspace.isTrusted || declarations.test(document.uri.path) || isPackageFile(document.uri)) return [];
  if (vscode.workspace.getConfiguration(settingsSection, document.uri).get('codeLens') === false) return [];
  const { uri } = document;
  const text = document.getText();
  const tests = text.length > maxTextLength ? [] : findTestLines(text);
  if (tests.length > 0 && needsRunner(document)) return tests.flatMap((test) => lensesOfTest(uri, test));

  const entry = entryOf(document);
  if (entry === null) return [];
  const tooltip = vscode.l10n.t('Run this program and show its processes, threads and async functions on a timeline');
  const run = lensAt(entry, appOf(uri) === undefined ? 'runCurrentFile' : 'runApp', runTitle(), tooltip, uri);
  const neverEnds = isServer(text) || isRoute(document.lineAt(entry).text);
  return neverEnds ? [run] : [run, searchLens(entry, uri)];
}

function lensesOfTest(uri: vscode.Uri, { line, isAsync }: TestLine): vscode.CodeLens[] {
  const run = lensAt(line, 'runTest', runTitle(), vscode.l10n.t('Run this test and show it on a timeline'), uri, line);
  return isAsync ? [run, searchLens(line, uri, line)] : [run];
}

function runTitle(): string {
  return `$(graph-scatter) ${vscode.l10n.t('Run with Timeline')}`;
}

function searchLens(line: number, ...args: unknown[]): vscode.CodeLens {
  const tooltip = vscode.l10n.t('Run this code repeatedly, with its timers and I/O callbacks in different orders, until it fails');
  return lensAt(line, 'findFailure', `$(arrow-swap) ${vscode.l10n.t('Find a Failure')}`, tooltip, ...args);
}

function lensAt(line: number, id: CommandId, title: string, tooltip: string, ...args: unknown[]): vscode.CodeLens {
  return new vscode.CodeLens(new vscode.Range(line, 0, line, 0), { command: `${settingsSection}.${id}`, title, tooltip, arguments: args });
}

function entryOf(document: vscode.TextDocument): number | null {
  const text = document.getText();
  const entry = text.length > maxTextLength ? null : findEntry(text);
  if (entry !== null) return entry;
  const folder = vscode.workspace.getWorkspaceFolder(document.uri);
  return folder !== undefined && isPackageTarget(pathOf(document.uri), pathOf(folder.uri)) ? 0 : null;
}
