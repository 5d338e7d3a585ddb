// The context keys that say what the active file is, so that the palette offers only the commands that apply to it.

import * as vscode from 'vscode';
import { settingsSection } from '../settings.ts';
import { appOf } from '../subproject.ts';
import { findTestLines } from '../tests/findTestLines.ts';
import { isServer } from './isServer.ts';

/** Longer files are probably generated. */
export const maxTextLength = 500_000;
const typingPauseMs = 500;

/** Before the extension is active, no key is set, and all commands for a single file are offered. */
export function registerFileContexts(): vscode.Disposable {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    const text = document !== undefined && /^(java|type)script/.test(document.languageId) ? document.getText() : '';
    const isRead = text.length <= maxTextLength;
    const lacksTests = isRead && findTestLines(text).length === 0;
    void vscode.commands.executeCommand('setContext', `${settingsSection}.fileLacksTests`, lacksTests);
    void vscode.commands.executeCommand('setContext', `${settingsSection}.fileIsServer`, lacksTests && isServer(text));
    void vscode.commands.executeCommand('setContext', `${settingsSection}.fileIsInApp`, lacksTests && appOf(document?.uri) !== undefined);
  };
  update();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor(update),
    vscode.workspace.onDidChangeTextDocument(({ document }) => {
      if (document !== vscode.window.activeTextEditor?.document) return;
      clearTimeout(timer);
      timer = setTimeout(update, typingPauseMs);
    }),
    { dispose: () => clearTimeout(timer) },
  );
}
