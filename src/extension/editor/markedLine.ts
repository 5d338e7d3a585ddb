// Highlights the line of the selected step or finding in its editor, as a debugger does for its stack frame.

import * as vscode from 'vscode';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { RecordedSources } from '../recordedSources.ts';
import { findWorkspaceFile } from '../workspaceFile.ts';
import { columnBeside } from './revealSource.ts';

export class MarkedLine implements vscode.Disposable {
  /** Each mark has its own, whose disposal removes it from whichever editor has it. */
  #decoration: vscode.TextEditorDecorationType | undefined;

  /** A trace is untrusted, so only files of the workspace are opened. Null removes the mark. */
  async show(
    location: SourceLocation | null,
    sources: Promise<RecordedSources | undefined>,
    timelineColumn: vscode.ViewColumn | undefined,
  ): Promise<void> {
    this.dispose();
    if (location === null) return;
    const backgroundColor = new vscode.ThemeColor('editor.focusedStackFrameHighlightBackground');
    const decoration = vscode.window.createTextEditorDecorationType({ isWholeLine: true, backgroundColor });
    this.#decoration = decoration;
    const uri = findWorkspaceFile(location.file) ?? findWorkspaceFile((await sources)?.find(location.file)?.path ?? location.file);
    const editor = uri && (await editorOf(uri, timelineColumn));
    if (!editor || this.#decoration !== decoration) return;
    const start = new vscode.Position(location.line - 1, 0);
    const range = new vscode.Range(start, start);
    editor.setDecorations(decoration, [range]);
    editor.revealRange(range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  }

  dispose(): void {
    this.#decoration?.dispose();
    this.#decoration = undefined;
  }
}

/** Undefined if the file is gone, or if opening it would take room from a timeline that fills the window. */
async function editorOf(uri: vscode.Uri, timelineColumn: vscode.ViewColumn | undefined): Promise<vscode.TextEditor | undefined> {
  const visible = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
  const viewColumn = columnBeside(timelineColumn);
  if (visible !== undefined || viewColumn === vscode.ViewColumn.Beside) return visible;
  return vscode.window.showTextDocument(uri, { viewColumn, preserveFocus: true, preview: true }).then(undefined, () => undefined);
}
