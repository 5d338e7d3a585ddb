// The command Show in Messages: adds the variable or field at the cursor to the states that runs record, or removes it.

import * as vscode from 'vscode';
import { readSettings, settingsSection } from '../settings.ts';
import { folderOfRun } from './chooseFields.ts';
import { runAgainOf, saveFields } from './saveFields.ts';
import { stateAt, toggleState } from './stateAt.ts';

/** `newest`: the trace of the latest run; null if there is none. */
export async function showInMessages(newest: vscode.Uri | null): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  const state = editor && stateAt(editor.document.getText(), editor.selection.active.line, editor.selection.active.character);
  if (!editor || !state) return void vscode.window.showInformationMessage(vscode.l10n.t('Put the cursor on a variable or a field.'));
  const folder = vscode.workspace.getWorkspaceFolder(editor.document.uri);
  const { fields } = readSettings(folder?.uri);
  const next =
    newest !== null && folderOfRun(newest)?.index === folder?.index
      ? runAgainOf(newest)
      : {
          title: vscode.l10n.t('Run Current File with Timeline'),
          command: `${settingsSection}.runCurrentFile`,
          target: editor.document.uri,
        };
  await saveFields({ folder, fields: { ...fields, stateFields: toggleState(fields.stateFields, state) }, next });
}
