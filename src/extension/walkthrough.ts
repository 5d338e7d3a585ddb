// Completes the steps of the walkthrough when their result exists, because a command may fail or be canceled.

import * as vscode from 'vscode';
import { settingsSection } from './settings.ts';

export function completeStep(step: 'run' | 'read' | 'source' | 'runs' | 'template'): void {
  void vscode.commands.executeCommand('setContext', `${settingsSection}.completed.${step}`, true);
}
