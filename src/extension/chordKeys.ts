// Turns on the key bindings that start with Ctrl+K, unless the editor uses that key for a command of its own.

import * as vscode from 'vscode';
import { settingsSection } from './settings.ts';

/** Cursor has this command, because it has moved the chords of VS Code to another key. Any active chord would hide its own Ctrl+K. */
const movedChordsCommand = 'workbench.action.keychord.leader';

export async function enableChordKeys(): Promise<void> {
  const commands = await vscode.commands.getCommands(true);
  await vscode.commands.executeCommand('setContext', `${settingsSection}.hasChordKeys`, !commands.includes(movedChordsCommand));
}
