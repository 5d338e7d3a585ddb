// The code lenses that run a program, above its entry point, or make it fail, also above asynchronous tests.

import * as vscode from 'vscode';
import { pathOf } from '../pathOf.ts';
import { isPackageFile, settingsSection } from '../settings.ts';
import { appOf } from '../subproject.ts';
import { findTestLines } from '../tests/findTestLines.ts';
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
  const tooltip = vscode.l10n.t('Run it with its timers and I/O in other orders, until it fails');
  const testTitle = `$(arrow-swap) ${vscode.l10n.t('Make This Test Fail')}`;
  const testLenses = tests.filter(({ isAsync }) => isAsync).map(({ line }) => lensAt(line, 'makeTestFail', testTitle, tooltip, uri, line));
  const entry = entryOf(document);
  if (entry === null) return testLenses;
  const runTooltip = vscode.l10n.t('Run this program and show its processes, threads and async functions on a timeline');
  const runsApp = tests.length === 0 && appOf(uri) !== undefined;
  const run = lensAt(
    entry,
    runsApp ? 'runApp' : 'runCurrentFile',
    `$(graph-scatter) ${vscode.l10n.t('Run with Timeline')}`,
    runTooltip,
    uri,
  );
  if (tests.length > 0 || isServer(text) || isRoute(document.lineAt(entry).text)) return [run, ...testLenses];
  return [run, lensAt(entry, 'makeFileFail', `$(arrow-swap) ${vscode.l10n.t('Make This File Fail')}`, tooltip, uri)];
}

function lensAt(line: number, id: string, title: string, tooltip: string, ...args: unknown[]): vscode.CodeLens {
  return new vscode.CodeLens(new vscode.Range(line, 0, line, 0), { command: `${settingsSection}.${id}`, title, tooltip, arguments: args });
}

function entryOf(document: vscode.TextDocument): number | null {
  const text = document.getText();
  const entry = text.length > maxTextLength ? null : findEntry(text);
  if (entry !== null) return entry;
  const folder = vscode.workspace.getWorkspaceFolder(document.uri);
  return folder !== undefined && isPackageTarget(pathOf(document.uri), pathOf(folder.uri)) ? 0 : null;
}
