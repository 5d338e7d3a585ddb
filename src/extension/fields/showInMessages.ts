// The commands Show in Messages and Show Instances as Nodes: they add the name at the cursor to what runs record, or remove it.

import { basename, resolve } from 'node:path';
import * as vscode from 'vscode';
import { valuesOf } from '../choices.ts';
import { pathOf } from '../pathOf.ts';
import { readRunAt } from '../readRun.ts';
import { nameOfRun } from '../runName.ts';
import { readSettings } from '../settings.ts';
import { type FieldChange, type RunButton, saveFields } from './saveFields.ts';
import { makerAt, stateAt, toggleState } from './stateAt.ts';

/** `newest`: the trace of the latest run; null if there is none. */
export async function showInMessages(newest: vscode.Uri | null): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  const state = editor && stateAt(editor.document.getText(), editor.selection.active.line, editor.selection.active.character);
  if (!editor || !state) return void vscode.window.showInformationMessage(vscode.l10n.t('Put the cursor on a variable or a field.'));
  await toggle('node-state', state, editor, newest);
}

export async function showInstancesAsNodes(newest: vscode.Uri | null): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  const name = editor && makerAt(editor.document.getText(), editor.selection.active.line, editor.selection.active.character);
  if (!editor || !name)
    return void vscode.window.showInformationMessage(vscode.l10n.t('Put the cursor on a class, or on the name of a function.'));
  await toggle('instances', name, editor, newest);
}

async function toggle(option: FieldChange['option'], name: string, editor: vscode.TextEditor, newest: vscode.Uri | null): Promise<void> {
  const folder = vscode.workspace.getWorkspaceFolder(editor.document.uri);
  const next = runButtons(editor.document.uri, newest !== null && folderOfRun(newest)?.index === folder?.index ? newest : null);
  await saveFields({ folder, option, names: toggleState(valuesOf(readSettings(folder?.uri).choices, option), name), next });
}

/** The folder whose settings apply when the run is repeated. The trace may be saved elsewhere. */
function folderOfRun(trace: vscode.Uri): vscode.WorkspaceFolder | undefined {
  const cwd = trace.scheme === 'file' ? readRunAt(pathOf(trace))?.manifest?.cwd : undefined;
  return vscode.workspace.getWorkspaceFolder(cwd === undefined ? trace : vscode.Uri.file(cwd));
}

/** The file may be a program of its own, or a module of the one that ran last. */
function runButtons(file: vscode.Uri, trace: vscode.Uri | null): readonly RunButton[] {
  const path = pathOf(file);
  const own: RunButton = { title: vscode.l10n.t('Run {0}', basename(path)), command: 'runCurrentFile', target: file };
  const run = trace && readRunAt(pathOf(trace));
  if (trace === null || !run?.manifest) return [own];
  const { command, cwd } = run.manifest;
  const again: RunButton = { title: vscode.l10n.t('Run Again: {0}', nameOfRun(run)), command: 'runAgain', target: trace };
  return command.some((word) => resolve(cwd, word) === path) ? [again] : [own, again];
}
