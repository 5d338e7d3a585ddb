// Opens the walkthrough once, and completes its steps when their result exists, because a command may fail or be canceled.

import * as vscode from 'vscode';
import type { ExplorationReport } from '../model/schedule/report.ts';
import type { Program } from './program.ts';
import { settingsSection } from './settings.ts';

const walkthroughId = 'trace-concurrency.trace-concurrency#start';
const openedKey = 'walkthroughOpened';

/** The program of the first step, in the folder of the sample. */
export const smallSample = 'order.ts';

type WalkthroughPage = 'steps' | 'run' | 'own' | 'why' | 'flaky' | 'cluster' | 'break';

export function completeStep(step: WalkthroughPage): void {
  void vscode.commands.executeCommand('setContext', `${settingsSection}.completed.${step}`, true);
  // VS Code ignores a context that is set before it has loaded the walkthroughs. This command then saves the progress, but rejects.
  vscode.commands.executeCommand('welcome.markStepComplete', `${walkthroughId}#${step}`).then(undefined, () => {});
}

/** For a run that has written its trace. */
export function completeRunSteps({ kind, name }: Pick<Program, 'kind' | 'name'>, isSample: boolean): void {
  const ofSample = name === smallSample ? 'steps' : 'run';
  completeStep(isSample ? ofSample : 'own');
  if (kind === 'cluster') completeStep('cluster');
}

/** For a search that has ended. */
export function completeSearchStep(step: 'flaky' | 'break', { kind }: Pick<ExplorationReport, 'kind'>): void {
  if (kind === 'failure') completeStep(step);
}

let opening: Promise<void> = Promise.resolve();

export function openWalkthroughOnce(context: vscode.ExtensionContext): void {
  opening = openIfNew(context).catch(() => {});
}

/** For a command that may have activated the extension: an editor that it opens earlier would be covered. */
export function whenWalkthroughHasOpened(): Promise<void> {
  return opening;
}

/** VS Code does so itself only for an installation into a window that has the focus, and leaves it behind the active editor. */
async function openIfNew({ globalState, extensionMode }: vscode.ExtensionContext): Promise<void> {
  if (extensionMode !== vscode.ExtensionMode.Production || globalState.get(openedKey) === true) return;
  if (vscode.workspace.getConfiguration('workbench.welcomePage.walkthroughs').get('openOnInstall') === false) return;
  // It would cover the timeline or the stop that has activated the extension.
  if (vscode.window.tabGroups.activeTabGroup.activeTab?.input instanceof vscode.TabInputCustom || vscode.debug.activeDebugSession) return;
  await globalState.update(openedKey, true);
  // The file that has activated the extension stays in view, and keeps the focus.
  const editor = vscode.window.activeTextEditor;
  await vscode.commands.executeCommand('workbench.action.openWalkthrough', walkthroughId, editor !== undefined);
  if (editor !== undefined) await vscode.window.showTextDocument(editor.document, editor.viewColumn);
}
