// The views in the side bar that show the result of the last search. A result is hidden while the current run is of another project.

import * as vscode from 'vscode';
import { displayLanguage } from '../displayLanguage.ts';
import { pathOf } from '../pathOf.ts';
import { type Program, programOfTrace } from '../program.ts';
import { areOfDifferentProjects } from '../project.ts';
import { nameOfProgram } from '../runName.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import type { Exploration } from './exploration.ts';
import { resultCommands, resultPage } from './resultPage.ts';

export interface ResultPages<Result> {
  /** Also the context key, which has the kind of the result that is shown. */
  readonly viewId: string;
  /** The pages can run no others. */
  readonly commands: readonly string[];
  kindOf(result: Result): string;
  pageOf(result: Result, title: string, language: string): string;
}

export class ResultView<Result extends { readonly program: Program }> implements vscode.Disposable {
  shown: Result | null = null;
  #title = '';
  #webview: vscode.Webview | undefined;
  readonly #pages: ResultPages<Result>;
  readonly #registration: vscode.Disposable;
  readonly #runListener: vscode.Disposable;

  constructor(pages: ResultPages<Result>, { current, activeRuns }: RunDependencies) {
    this.#pages = pages;
    this.#runListener = current.onChange(() => {
      const { trace } = current;
      if (this.shown === null || trace === null) return;
      const program = activeRuns.find(pathOf(trace))?.program ?? programOfTrace(trace);
      if (program !== undefined) void this.#setVisible(!areOfDifferentProjects(program, this.shown.program));
    });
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
    const time = new Date().toLocaleTimeString(vscode.env.language, { timeStyle: 'short' });
    this.#title = `${nameOfProgram(result.program)} (${time})`;
    await this.#set(result);
    if (takesFocus) await vscode.commands.executeCommand(`${this.#pages.viewId}.focus`);
  }

  close(): Promise<void> {
    return this.#set(null);
  }

  dispose(): void {
    this.#registration.dispose();
    this.#runListener.dispose();
  }

  async #set(result: Result | null): Promise<void> {
    this.shown = result;
    this.#render();
    await this.#setVisible(true);
  }

  async #setVisible(isVisible: boolean): Promise<void> {
    const kind = isVisible && this.shown !== null ? this.#pages.kindOf(this.shown) : undefined;
    await vscode.commands.executeCommand('setContext', this.#pages.viewId, kind);
  }

  #render(): void {
    if (this.#webview === undefined || this.shown === null) return;
    this.#webview.html = this.#pages.pageOf(this.shown, this.#title, displayLanguage().language);
  }
}

export class ExplorationView extends ResultView<Exploration> {
  constructor(dependencies: RunDependencies) {
    super(
      {
        viewId: 'traceConcurrency.exploration',
        commands: resultCommands,
        kindOf: ({ report }) => report.kind,
        pageOf: ({ report, isRunning }, title, language) => resultPage(title, report, language, isRunning),
      },
      dependencies,
    );
  }
}
