// Drives the debugger of VS Code: sets breakpoints and picks from lists.

import type { TabInputText } from 'vscode';
import type { Workbench } from './workbench.ts';

/** Toggles a breakpoint in the first editor, and activates it. With a column, adds an inline breakpoint. */
export function toggleBreakpoint(workbench: Workbench, line: number, column = 1): Promise<void> {
  return workbench.evaluate(
    async (vscode, row, character) => {
      const { uri } = vscode.window.tabGroups.all[0].tabs[0].input as TabInputText;
      const existing = vscode.debug.breakpoints.filter(
        (each) => each instanceof vscode.SourceBreakpoint && each.location.range.start.line === row,
      );
      if (existing.length > 0) vscode.debug.removeBreakpoints(existing);
      else vscode.debug.addBreakpoints([new vscode.SourceBreakpoint(new vscode.Location(uri, new vscode.Position(row, character)))]);
      await vscode.window.showTextDocument(uri, { viewColumn: vscode.ViewColumn.One });
    },
    line - 1,
    column - 1,
  );
}

/** Selects an item of the open quick pick. A closed one keeps its rows, and VS Code gives them other items when the next one opens. */
export async function pick({ page }: Workbench, text: string | RegExp): Promise<void> {
  await page.locator('.quick-input-list .monaco-list-row:visible', { hasText: text }).first().click();
}
