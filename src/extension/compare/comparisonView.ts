// The view in the panel that shows the last comparison.

import * as vscode from 'vscode';
import type { ComparisonRow } from './comparisonTree.ts';

const viewId = 'traceConcurrency.comparison';

export class ComparisonView implements vscode.Disposable {
  #rows: ComparisonRow[] = [];
  readonly #changed = new vscode.EventEmitter<undefined>();
  readonly #tree = vscode.window.createTreeView<ComparisonRow>(viewId, {
    treeDataProvider: {
      onDidChangeTreeData: this.#changed.event,
      getChildren: (row) => row?.children ?? this.#rows,
      getTreeItem: (row) => row,
    },
  });

  async show(headline: string, rows: ComparisonRow[]): Promise<void> {
    this.#rows = rows;
    this.#tree.message = headline;
    this.#changed.fire(undefined);
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', true);
    await vscode.commands.executeCommand(`${viewId}.focus`);
  }

  async close(): Promise<void> {
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', false);
  }

  dispose(): void {
    this.#tree.dispose();
    this.#changed.dispose();
  }
}
