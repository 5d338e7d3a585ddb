// Opens a source location from the timeline in an editor.

import { normalize } from 'node:path';
import * as vscode from 'vscode';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { findWorkspaceFile, workspacePathOf } from '../workspaceFile.ts';
import { confirmOpen, showDifference } from './traceSources.ts';

/** Like {@link revealSource}, for a trace that may come from another folder. A file that is in its place does not wait for `sources`. */
export async function revealRecorded(
  location: SourceLocation,
  sources: Promise<RecordedSources | undefined>,
  timelineColumn: vscode.ViewColumn | undefined,
): Promise<void> {
  const { file } = location;
  const path = findWorkspaceFile(file) === null ? (await sources)?.find(file)?.path : undefined;
  await revealSource({ ...location, file: path ?? file }, timelineColumn);
  const local = (await sources)?.find(file);
  if (local) showDifference(file, local);
}

/** Opens `location` in `column`, or else beside the timeline. A trace is untrusted, so files outside the workspace are opened only after confirmation. */
export async function revealSource(
  location: SourceLocation,
  timelineColumn: vscode.ViewColumn | undefined,
  column?: vscode.ViewColumn,
): Promise<void> {
  const path = workspacePathOf(location.file);
  if (path === null) {
    void vscode.window.showWarningMessage(vscode.l10n.t('{0} is built into Node.js and has no source file to open.', location.file));
    return;
  }
  const uri = findWorkspaceFile(path) ?? (await confirmOpen(normalize(path)));
  if (uri === null) return;
  const at = new vscode.Position(location.line - 1, location.column - 1);
  try {
    const editor = await vscode.window.showTextDocument(uri, {
      viewColumn: column ?? columnBeside(timelineColumn),
      selection: new vscode.Range(at, at),
    });
    editor.revealRange(new vscode.Range(at, at), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  } catch {
    void vscode.window.showErrorMessage(
      vscode.l10n.t('Could not open {0}. The file was moved or deleted after the run.', vscode.workspace.asRelativePath(uri)),
    );
  }
}

/** Prefers the column of another visible text editor to opening a third column. */
export function columnBeside(timelineColumn: vscode.ViewColumn | undefined): vscode.ViewColumn {
  const other = vscode.window.visibleTextEditors.find(({ viewColumn }) => viewColumn !== undefined && viewColumn !== timelineColumn);
  const isEmpty = vscode.window.tabGroups.activeTabGroup.tabs.length === 0;
  return other?.viewColumn ?? (isEmpty ? vscode.ViewColumn.Active : vscode.ViewColumn.Beside);
}
