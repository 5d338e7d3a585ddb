// Keeps a diagnostic on its line while the file is edited.

import type * as vscode from 'vscode';

export function followEdits(diagnostic: vscode.Diagnostic, changes: readonly vscode.TextDocumentContentChangeEvent[]): void {
  for (const { range, text } of changes) {
    if (range.end.isAfter(diagnostic.range.start)) continue;
    const moved = diagnostic.range.start.translate(text.split('\n').length - 1 - (range.end.line - range.start.line));
    diagnostic.range = diagnostic.range.with(moved, moved);
  }
}
