// Completes the steps of the walkthrough when their result exists, because a command may fail or be canceled.

import * as vscode from 'vscode';
import { settingsSection } from './settings.ts';

const walkthroughId = 'trace-concurrency.trace-concurrency#start';

export function completeStep(step: 'run' | 'read' | 'source' | 'own' | 'runs' | 'template'): void {
  void vscode.commands.executeCommand('setContext', `${settingsSection}.completed.${step}`, true);
  // VS Code ignores a context that is set before it has loaded the walkthroughs. This command then saves the progress, but rejects.
  vscode.commands.executeCommand('welcome.markStepComplete', `${walkthroughId}#${step}`).then(undefined, () => {});
}
