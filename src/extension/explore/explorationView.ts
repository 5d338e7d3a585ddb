// The views in the side bar that show the result of the last search.

import * as vscode from 'vscode';
import { displayLanguage } from '../displayLanguage.ts';
import type { Exploration } from './exploration.ts';
import { resultCommands, resultPage } from './resultPage.ts';

export interface ResultPages<Result> {
  /** Also the context key, which has the kind of the result that is shown. */
  readonly viewId: string;
  /** The pages can run no others. */
  readonly commands: readonly string[];
  kindOf(result: Result): string;
  pageOf(result: Result, language: string): string;
}

export class ResultView<Result> implements vscode.Disposable {
  shown: Result | null = null;
  #webview: vscode.Webview | undefined;
  readonly #pages: ResultPages<Result>;
  readonly #registration: vscode.Disposable;

  constructor(pages: ResultPages<Result>) {
    this.#pages = pages;
    this.#registration = vscode.window.registerWebviewViewProvider(pages.viewId, {
      resolveWebviewView: (view) => {
        this.#webview = view.webview;
        view.webview.options = { enableCommandUris: pages.commands.map((id) => `traceConcurrency.${id}`), localResourceRoots: [] };
        view.onDidDispose(() => {
          this.#webview = undefined;
        });
        this.#render();
      },
    });
  }

  async show(result: Result, takesFocus = true): Promise<void> {
    await this.#set(result);
    if (takesFocus) await vscode.commands.executeCommand(`${this.#pages.viewId}.focus`);
  }

  close(): Promise<void> {
    return this.#set(null);
  }

  dispose(): void {
    this.#registration.dispose();
  }

  async #set(result: Result | null): Promise<void> {
    this.shown = result;
    this.#render();
    await vscode.commands.executeCommand('setContext', this.#pages.viewId, result === null ? undefined : this.#pages.kindOf(result));
  }

  #render(): void {
    if (this.#webview === undefined || this.shown === null) return;
    this.#webview.html = this.#pages.pageOf(this.shown, displayLanguage().language);
  }
}

export class ExplorationView extends ResultView<Exploration> {
  constructor() {
    super({
      viewId: 'traceConcurrency.exploration',
      commands: resultCommands,
      kindOf: ({ report }) => report.kind,
      pageOf: ({ program, report, isRunning }, language) => resultPage(program.name, report, language, isRunning),
    });
  }
}
