// Lets the user pick an npm script of the workspace.

import * as vscode from 'vscode';
import { pathOf } from '../pathOf.ts';
import type { Program } from '../program.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';

interface ScriptItem extends vscode.QuickPickItem {
  readonly program?: Program;
}

const maxPackages = 100;

/** Shows the scripts of the `package.json` at `uri`, or of all in the workspace. Resolves to undefined if the user cancels. */
export async function pickNpmScript(uri: vscode.Uri | undefined): Promise<Program | undefined> {
  if (!(await saveBeforeRun())) return undefined;
  const packages = uri === undefined ? await findPackages() : [uri];
  const items = (await Promise.all(packages.sort(byDepth).map(itemsOf))).flat();
  if (items.length === 0) {
    void vscode.window.showInformationMessage(vscode.l10n.t('No npm scripts were found in this workspace.'));
    return undefined;
  }
  const picked = await vscode.window.showQuickPick<ScriptItem>(items, {
    placeHolder: vscode.l10n.t('Select the npm script to run'),
    matchOnDetail: true,
  });
  return picked?.program;
}

export function findPackages(): Thenable<vscode.Uri[]> {
  return vscode.workspace.findFiles('**/package.json', '**/node_modules/**', maxPackages);
}

function byDepth(one: vscode.Uri, other: vscode.Uri): number {
  return one.path.split('/').length - other.path.split('/').length || one.path.localeCompare(other.path);
}

async function itemsOf(file: vscode.Uri): Promise<readonly ScriptItem[]> {
  const scripts = await readScripts(file);
  if (scripts.length === 0) return [];
  const cwd = pathOf(vscode.Uri.joinPath(file, '..'));
  const folder = vscode.workspace.getWorkspaceFolder(file);
  return [
    { label: vscode.workspace.asRelativePath(file), kind: vscode.QuickPickItemKind.Separator },
    ...scripts.map(
      ([name, line]): ScriptItem => ({
        label: name,
        detail: line,
        program: { name: `npm run ${name}`, kind: 'command', args: ['npm', 'run', name], cwd, folder },
      }),
    ),
  ];
}

/** Returns no scripts if the file can't be read. */
export async function readScripts(file: vscode.Uri): Promise<readonly (readonly [string, string])[]> {
  try {
    const content = JSON.parse(new TextDecoder().decode(await vscode.workspace.fs.readFile(file))) as { readonly scripts?: unknown };
    if (typeof content.scripts !== 'object' || content.scripts === null) return [];
    return Object.entries(content.scripts).flatMap(([name, line]) => (typeof line === 'string' ? [[name, line] as const] : []));
  } catch {
    return [];
  }
}
