// The commands that run a sample. They copy its program to the extension's storage, so that it needs no workspace and can be edited.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { pathOf } from '../pathOf.ts';
import type { Program } from '../program.ts';

export function sampleFolder({ globalStorageUri }: vscode.ExtensionContext): string {
  return join(pathOf(globalStorageUri), 'sample');
}

/** Opens the source of the sample and returns its program. Keeps the user's changes. @param keepsEditor - opens it beside the active tab */
export async function openSample(context: vscode.ExtensionContext, keepsEditor: boolean, entry = 'crawler.ts'): Promise<Program> {
  const cwd = sampleFolder(context);
  cpSync(context.asAbsolutePath('media/sample'), cwd, { recursive: true, force: false });
  writeFileSync(join(cwd, 'package.json'), '{ "private": true, "type": "module" }\n');
  // The folder has no types of Node.js, so the editor would report each import. Unlike a tsconfig.json, this file doesn't affect the run.
  writeFileSync(join(cwd, 'jsconfig.json'), '{ "compilerOptions": { "module": "nodenext", "noCheck": true } }\n');
  const file = vscode.Uri.file(join(cwd, entry));
  const { One, Two } = vscode.ViewColumn;
  const viewColumn = keepsEditor && vscode.window.tabGroups.activeTabGroup.viewColumn === One ? Two : One;
  await vscode.commands.executeCommand('vscode.open', file, { viewColumn, preview: false });
  return { name: entry, kind: 'program', args: [pathOf(file)], cwd, folder: undefined };
}
