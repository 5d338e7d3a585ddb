// Reads the extension's settings for a resource.

import { realpathSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import * as vscode from 'vscode';
import { attempt } from '../model/attempt.ts';
import { isInPackage, isInPackageFolder } from '../model/userCode.ts';
import { parseSettings, type Settings } from './parseSettings.ts';
import { pathOf } from './pathOf.ts';

export const settingsSection = 'traceConcurrency';

export function readSettings(scope: vscode.Uri | undefined): Settings {
  const configuration = vscode.workspace.getConfiguration(settingsSection, scope);
  const settings = parseSettings((name) => configuration.get(name));
  if (settings.include.length === 0) return settings;
  const folder = scope && vscode.workspace.getWorkspaceFolder(scope);
  // A path that does not exist is left out, because the setting may be meant for another workspace folder.
  const include = settings.include.flatMap((path) => attempt(() => realpathSync(folder ? resolve(pathOf(folder.uri), path) : path)) ?? []);
  return { ...settings, include };
}

/** Whether a file belongs to an installed package that the setting `include` does not name. */
export function isPackageFile(uri: vscode.Uri): boolean {
  return isInPackageFolder(uri.path) && isInPackage(attempt(() => realpathSync(pathOf(uri))) ?? uri.path, readSettings(uri).include);
}

/** Absolute path of the traces folder of a workspace folder. */
export function tracesFolderOf(folder: vscode.WorkspaceFolder): string {
  const { tracesFolder } = readSettings(folder.uri);
  return isAbsolute(tracesFolder) ? tracesFolder : join(pathOf(folder.uri), tracesFolder);
}
