// The quick fixes of a finding: show its evidence, explain its rule, or silence it.

import * as vscode from 'vscode';
import { ignoreComment } from '../../model/source/ignoreComments.ts';
import { readSettings, settingsSection } from '../settings.ts';
import type { Problem } from './problem.ts';
import type { Problems } from './problems.ts';

const ignoreCommand = `_${settingsSection}.ignoreRule`;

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
    vscode.commands.registerCommand(ignoreCommand, ignoreRule),
  );
}

function quickFixesOf(
  { finding: { rule }, diagnostic, show }: Problem,
  document: vscode.TextDocument,
  extension: vscode.Uri,
): vscode.CodeAction[] {
  const fix = (title: string, effect: Pick<vscode.CodeAction, 'command' | 'edit'>): vscode.CodeAction =>
    Object.assign(new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix), { diagnostics: [diagnostic] }, effect);
  const calling = (command: string, ...args: unknown[]) => ({ command: { title: '', command, arguments: args } });
  const line = document.lineAt(diagnostic.range.start.line);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(document.uri, line.range.start, `${line.text.slice(0, line.firstNonWhitespaceCharacterIndex)}// ${ignoreComment} ${rule}\n`);
  const page = vscode.Uri.joinPath(extension, `docs/findings/${rule}.md`);
  return [
    fix(show.title, { command: show }),
    fix(vscode.l10n.t('Explain {0}', rule), calling('markdown.showPreviewToSide', page)),
    fix(vscode.l10n.t('Ignore {0} for this line', rule), { edit }),
    fix(vscode.l10n.t('Ignore {0} in this workspace', rule), calling(ignoreCommand, document.uri, rule)),
  ];
}

async function ignoreRule(file: vscode.Uri, rule: string): Promise<void> {
  await vscode.workspace.getConfiguration(settingsSection, file).update('ignoredRules', [...readSettings(file).ignoredRules, rule]);
}
