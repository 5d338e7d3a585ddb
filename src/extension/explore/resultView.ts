// The view in the side bar that shows the result of the latest search. It is hidden while the current run belongs to another project.

import * as vscode from 'vscode';
import type { DebugRuns } from '../debug/debugRuns.ts';
import { displayLanguage } from '../displayLanguage.ts';
import type { Timelines } from '../editor/timelines.ts';
import { PageLinks } from '../pageLinks.ts';
import { pathOf } from '../pathOf.ts';
import { type Program, programOfTrace } from '../program.ts';
import { areOfDifferentProjects } from '../project.ts';
import { nameOfProgram } from '../runName.ts';
import type { RunDependencies } from '../runs/startRun.ts';
import { type ResultContent, resultPage } from './resultPage.ts';

const viewId = 'traceConcurrency.result';

export class ResultView implements vscode.Disposable {
  #shown: { readonly program: Program; readonly html: string } | null = null;
  #webview: vscode.Webview | undefined;
  readonly #links = new PageLinks('followResultLink');
  readonly #listeners: vscode.Disposable;

  constructor({ current, activeRuns }: RunDependencies) {
    const runListener = current.onChange(() => {
      const { trace } = current;
      if (this.#shown === null || trace === null) return;
      const program = activeRuns.find(pathOf(trace))?.program ?? programOfTrace(trace);
      if (program !== undefined) void setVisible(!areOfDifferentProjects(program, this.#shown.program));
    });
    const provider = vscode.window.registerWebviewViewProvider(viewId, {
      resolveWebviewView: (view) => {
        this.#webview = view.webview;
        view.webview.options = { enableCommandUris: [this.#links.command], localResourceRoots: [] };
        view.webview.html = this.#shown?.html ?? '';
        view.onDidDispose(() => {
          this.#webview = undefined;
        });
      },
    });
    this.#listeners = vscode.Disposable.from(runListener, provider);
  }

  async show(program: Program, content: ResultContent, takesFocus = true): Promise<void> {
    const time = new Date().toLocaleTimeString(vscode.env.language, { timeStyle: 'short' });
    this.#links.clear();
    const html = resultPage(`${nameOfProgram(program)} (${time})`, content, displayLanguage().language, (link) =>
      this.#links.add(link.follow),
    );
    this.#shown = { program, html };
    if (this.#webview !== undefined) this.#webview.html = html;

    await setVisible(true);
    if (takesFocus) await vscode.commands.executeCommand(`${viewId}.focus`);
  }

  async followLink(number: number): Promise<void> {
    await this.#links.follow(number);
  }

  async close(): Promise<void> {
    this.#shown = null;
    this.#links.clear();
    await setVisible(false);
  }

  dispose(): void {
    this.#listeners.dispose();
  }
}

function setVisible(isVisible: boolean): Thenable<void> {
  return vscode.commands.executeCommand('setContext', 'traceConcurrency.hasResult', isVisible);
}

/** What every search needs to show its result and to act on it. */
export interface SearchDependencies extends RunDependencies {
  readonly resultView: ResultView;
  readonly timelines: Timelines;
  readonly debugRuns: DebugRuns;
}
