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

/** Null unless the walkthrough is being opened. */
let opening: Promise<unknown> | null = null;

export function openWalkthroughOnce(context: vscode.ExtensionContext): void {
  if (!shouldOpen(context)) return;
  opening = openWalkthrough(context)
    .catch(() => {})
    .then(() => (opening = null));
}

/** Any command may have activated the extension, and the walkthrough would cover an editor that the command opens earlier. */
export function afterWalkthroughHasOpened<Result>(run: () => Promise<Result>): Promise<Result> {
  return opening === null ? run() : opening.then(run);
}

/** VS Code does so itself only for an installation into a window that has the focus, and leaves it behind the active editor. */
function shouldOpen({ globalState, extensionMode }: vscode.ExtensionContext): boolean {
  if (extensionMode !== vscode.ExtensionMode.Production || globalState.get(openedKey) === true) return false;
  if (vscode.workspace.getConfiguration('workbench.welcomePage.walkthroughs').get('openOnInstall') === false) return false;
  // It would cover the timeline or the stop that has activated the extension.
  const showsTimeline = vscode.window.tabGroups.activeTabGroup.activeTab?.input instanceof vscode.TabInputCustom;
  return !showsTimeline && vscode.debug.activeDebugSession === undefined;
}

async function openWalkthrough({ globalState }: vscode.ExtensionContext): Promise<void> {
  await globalState.update(openedKey, true);
  // The file that has activated the extension stays in view, and keeps the focus.
  const editor = vscode.window.activeTextEditor;
  await vscode.commands.executeCommand('workbench.action.openWalkthrough', walkthroughId, editor !== undefined);
  if (editor !== undefined) await vscode.window.showTextDocument(editor.document, editor.viewColumn);
}
