// Reads the folder `.vscode` of a project in a subfolder, such as a new template. VS Code ignores it.

import { readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { parse } from 'jsonc-parser';
import type * as vscode from 'vscode';
import { attempt } from '../model/attempt.ts';
import { withoutByteOrderMark } from '../model/texts/jsonFile.ts';
import { pathOf } from './pathOf.ts';
import { settingsSection } from './settings.ts';
import { foldersAbove } from './workspacePath.ts';

export function settingOfProject(project: string, name: string): unknown {
  return attempt(() => readEditorFile<Record<string, unknown>>(project, 'settings.json')[`${settingsSection}.${name}`]);
}

/** The user's own program in a project that has the layout of a template. Both paths are absolute. */
export interface App {
  readonly program: string;
  readonly cwd: string;
}

/** For any file below `app/`, the program in that folder which F5 records in its project: `app/main.ts` for `app/contract.ts`. */
export function appOf(file: vscode.Uri | undefined): App | undefined {
  if (file?.scheme !== 'file') return undefined;
  const folders = foldersAbove(pathOf(file)).filter((folder) => basename(folder) === 'app');
  return folders.map(appIn).find((app) => app !== undefined);
}

function appIn(folder: string): App | undefined {
  const cwd = dirname(folder);
  return attempt(() => {
    const [first] = readEditorFile<{ configurations: [vscode.DebugConfiguration] }>(cwd, 'launch.json').configurations;
    const program = resolve(cwd, first.program.replace(/^\$\{workspaceFolder\}/, '.'));
    return first.traceConcurrency && dirname(program) === folder ? { program, cwd } : undefined;
  });
}

function readEditorFile<Content>(project: string, name: string): Content {
  return parse(withoutByteOrderMark(readFileSync(join(project, '.vscode', name), 'utf8')));
}
