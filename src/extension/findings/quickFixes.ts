// The quick fixes of a finding: show its evidence, explain its rule, or silence it.

import * as vscode from 'vscode';
import { ignoreComment } from '../../model/source/ignoreComments.ts';
import { asCommand, registerCommand } from '../runCommand.ts';
import { readSettings, settingsSection } from '../settings.ts';
import type { Problem } from './problem.ts';
import type { Problems } from './problems.ts';

export function registerQuickFixes(problems: Problems, extension: vscode.Uri): vscode.Disposable {
  const provider: vscode.CodeActionProvider = {
    provideCodeActions: (document, { start, end }) =>
      problems
        .shownIn(document.uri)
        .filter(({ diagnostic: { range } }) => range.start.line >= start.line && range.start.line <= end.line)
        .flatMap((problem) => quickFixesOf(problem, document, extension)),
  };
  return vscode.Disposable.from(
    vscode.languages.registerCodeActionsProvider({ scheme: 'file' }, provider, {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
    registerCommand('ignoreRule', ignoreRule),
  );
}

function quickFixesOf(
  { finding: { rule }, diagnostic, show }: Problem,
  document: vscode.TextDocument,
  extension: vscode.Uri,
): vscode.CodeAction[] {
  const fix = (title: string, effect: Pick<vscode.CodeAction, 'command' | 'edit'>): vscode.CodeAction =>
    Object.assign(new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix), { diagnostics: [diagnostic] }, effect);
  const line = document.lineAt(diagnostic.range.start.line);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(document.uri, line.range.start, `${line.text.slice(0, line.firstNonWhitespaceCharacterIndex)}// ${ignoreComment} ${rule}\n`);
  const page = vscode.Uri.joinPath(extension, `dist/rules/${rule}.md`);
  return [
    fix(show.title, { command: show }),
    fix(vscode.l10n.t('Explain {0}', rule), { command: { title: '', command: 'markdown.showPreviewToSide', arguments: [page] } }),
    fix(vscode.l10n.t('Ignore {0} for this line', rule), { edit }),
    fix(vscode.l10n.t('Ignore {0} in this workspace', rule), { command: asCommand('', 'ignoreRule', document.uri, rule) }),
  ];
}

async function ignoreRule(file: vscode.Uri, rule: string): Promise<void> {
  await vscode.workspace.getConfiguration(settingsSection, file).update('ignoredRules', [...readSettings(file).ignoredRules, rule]);
}
