// The view in the side bar that shows the result of the last exploration.

import * as vscode from 'vscode';
import { displayLanguage } from '../displayLanguage.ts';
import type { Exploration } from './exploration.ts';
import { resultCommands, resultPage } from './resultPage.ts';

const viewId = 'traceConcurrency.exploration';

export class ExplorationView implements vscode.Disposable {
  shown: Exploration | null = null;
  #webview: vscode.Webview | undefined;
  readonly #registration = vscode.window.registerWebviewViewProvider(viewId, {
    resolveWebviewView: (view) => {
      this.#webview = view.webview;
      view.webview.options = { enableCommandUris: resultCommands.map((id) => `traceConcurrency.${id}`), localResourceRoots: [] };
      view.onDidDispose(() => {
        this.#webview = undefined;
      });
      this.#render();
    },
  });

  async show(exploration: Exploration): Promise<void> {
    await this.#set(exploration);
    await vscode.commands.executeCommand(`${viewId}.focus`);
  }

  close(): Promise<void> {
    return this.#set(null);
  }

  dispose(): void {
    this.#registration.dispose();
  }

  async #set(exploration: Exploration | null): Promise<void> {
    this.shown = exploration;
    this.#render();
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.exploration', exploration?.report.kind);
  }

  #render(): void {
    if (this.#webview === undefined || this.shown === null) return;
    this.#webview.html = resultPage(this.shown.program.name, this.shown.report, displayLanguage().language);
  }
}
