// Reads the extension's settings for a resource.

import { realpathSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { attempt } from '../model/attempt.ts';
import { isInPackage, isInPackageFolder } from '../model/userCode.ts';
import { type Choice, valuesOf } from './choices.ts';
import { parseSettings, type Settings } from './parseSettings.ts';
import { pathOf } from './pathOf.ts';

export const settingsSection = 'traceConcurrency';

export function readSettings(scope: vscode.Uri | undefined): Settings {
  const configuration = vscode.workspace.getConfiguration(settingsSection, scope);
  const settings = parseSettings((name) => configuration.get(name));
  const folder = scope && vscode.workspace.getWorkspaceFolder(scope);
  return { ...settings, choices: withRealPaths(settings.choices, folder ? pathOf(folder.uri) : '') };
}

/** Resolves the paths of `--include`. One that does not exist is left out, because it may be meant for another workspace folder. */
export function withRealPaths(choices: readonly Choice[], folder: string): readonly Choice[] {
  return choices.flatMap(({ option, value }) =>
    option === 'include' ? (attempt(() => ({ option, value: realpathSync(resolve(folder, value)) })) ?? []) : { option, value },
  );
}

/** Shows a warning with a button that opens the setting. */
export function showWithSetting(message: string, setting: string): void {
  void vscode.window
    .showWarningMessage(message, vscode.l10n.t('Open Settings'))
    .then((answer) => answer && vscode.commands.executeCommand('workbench.action.openSettings', `${settingsSection}.${setting}`));
}

/** Whether a file belongs to an installed package that the setting `include` does not name. */
export function isPackageFile(uri: vscode.Uri): boolean {
  return (
    isInPackageFolder(uri.path) &&
    isInPackage(attempt(() => realpathSync(pathOf(uri))) ?? uri.path, valuesOf(readSettings(uri).choices, 'include'))
  );
}

/** Absolute path of the traces folder of a workspace folder. */
export function tracesFolderOf(folder: vscode.WorkspaceFolder): string {
  const { tracesFolder } = readSettings(folder.uri);
  return isAbsolute(tracesFolder) ? tracesFolder : join(pathOf(folder.uri), tracesFolder);
}
