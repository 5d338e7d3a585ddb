// The timeline as a view in the panel, beside the terminal and the Debug Console. It shows one trace at a time.

import * as vscode from 'vscode';
import { pathOf } from '../pathOf.ts';
import { readRunAt } from '../readRun.ts';
import type { ConnectPage } from './connectPage.ts';
import { areGroupsSideBySide } from './maximize.ts';
import type { OpenedTrace, OpenedTraces } from './openedTrace.ts';
import type { TimelinePlace } from './timelinePlace.ts';

export const timelinePanelId = 'traceConcurrency.timelinePanel';

/** Whether the panel of this workspace has got the height of a timeline. */
const enlargedKey = 'isPanelEnlarged';
/** What the panel of this workspace has shown last; absent if it was closed. */
const shownKey = 'timelineInPanel';
/** The page gets what the source and the bars of the window don't need. The limits leave the picture 220 pixels above the details, and 350 beside them. */
const wantedHeight = { reservedPx: 460, minPx: 380, maxPx: 436 };
/** By how much VS Code's commands resize a part of the window. */
const resizeStepPx = 60;

interface Shown {
  readonly trace: string;
  readonly isVisible: boolean;
}

export class TimelinePanel implements vscode.WebviewViewProvider {
  readonly #traces: OpenedTraces;
  readonly #connect: ConnectPage;
  readonly #workspaceState: vscode.Memento;
  #trace: OpenedTrace | null = null;
  /** VS Code creates the view when it is first shown. */
  #view: vscode.WebviewView | null = null;
  /** Null while no page is connected. */
  #closing: vscode.EventEmitter<void> | null = null;
  #removal: Promise<void> | null = null;
  /** The steps that this window has added to its panel. Each window has a height of its own, which a reload can change. */
  #addedSteps: Promise<number> = Promise.resolve(0);
  readonly #traceSet = new vscode.EventEmitter<vscode.Uri | null>();
  /** Also fires if the panel already has that trace. */
  readonly onDidSetTrace: vscode.Event<vscode.Uri | null> = this.#traceSet.event;

  constructor(traces: OpenedTraces, connect: ConnectPage, { workspaceState, subscriptions }: vscode.ExtensionContext) {
    this.#traces = traces;
    this.#connect = connect;
    this.#workspaceState = workspaceState;
    // VS Code does this only for tabs.
    const follow = ({ files }: vscode.FileRenameEvent): void => {
      for (const { oldUri, newUri } of files) if (this.shows(oldUri)) void this.setTrace(newUri);
    };
    subscriptions.push(vscode.workspace.onDidRenameFiles(follow));
  }

  get trace(): vscode.Uri | null {
    return this.#trace?.uri ?? null;
  }

  shows(trace: vscode.Uri): boolean {
    return this.trace?.toString() === trace.toString();
  }

  /** Replaces the trace of the view, without bringing the view to the front. Null removes the view. */
  async setTrace(uri: vscode.Uri | null): Promise<void> {
    this.#traceSet.fire(uri);
    if (uri?.toString() === this.trace?.toString()) return;
    this.#disconnect();
    this.#trace?.dispose();
    this.#trace = uri && this.#traces.acquire(uri);
    this.#connectPage();
    this.#remember();
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.timelineInPanel', uri !== null);
  }

  /** Shows the trace again that the panel had when the window was closed or reloaded. */
  async restore(): Promise<void> {
    const shown = this.#workspaceState.get<Shown>(shownKey);
    const trace = shown && vscode.Uri.parse(shown.trace);
    if (trace?.scheme !== 'file' || readRunAt(pathOf(trace)) === null) return;
    await this.setTrace(trace);
    if (shown?.isVisible) await this.reveal(true);
  }

  #remember(): void {
    const shown: Shown | undefined =
      this.#trace === null ? undefined : { trace: this.#trace.uri.toString(), isVisible: this.#view?.visible ?? false };
    void this.#workspaceState.update(shownKey, shown);
  }

  async reveal(preserveFocus: boolean): Promise<void> {
    await vscode.commands.executeCommand(`${timelinePanelId}.focus`, { preserveFocus });
  }

  /** Removes the view, and gives the terminal its earlier height back. A hidden panel can't be resized. */
  close(): Promise<void> {
    this.#removal ??= this.#remove().finally(() => (this.#removal = null));
    return this.#removal;
  }

  /** Gives way to a timeline that opens in a tab, because the window is too low for both. A debug session needs its own. */
  async makeRoom(): Promise<void> {
    if (this.#trace !== null && this.#view?.visible && vscode.debug.activeDebugSession === undefined) await this.close();
  }

  async #remove(): Promise<void> {
    if (this.#trace !== null && this.#view?.visible) {
      await resizeEditors('increaseViewHeight', await this.#addedSteps);
      this.#addedSteps = Promise.resolve(0);
      await this.#workspaceState.update(enlargedKey, undefined);
      await vscode.commands.executeCommand('workbench.action.closePanel');
    }
    await this.setTrace(null);
  }

  resolveWebviewView(view: vscode.WebviewView): void {
    this.#disconnect();
    this.#view = view;
    this.#remember();
    view.onDidChangeVisibility(() => this.#remember());
    view.onDidDispose(() => {
      if (this.#view !== view) return;
      this.#view = null;
      this.#disconnect();
    });
    this.#connectPage();
  }

  #connectPage(): void {
    if (this.#view === null || this.#trace === null) return;
    this.#closing = new vscode.EventEmitter();
    this.#connect(this.#trace, this.#placeOf(this.#view, this.#closing.event));
  }

  #disconnect(): void {
    this.#closing?.fire();
    this.#closing?.dispose();
    this.#closing = null;
  }

  #placeOf(view: vscode.WebviewView, onDidClose: vscode.Event<void>): TimelinePlace {
    return {
      kind: 'panel',
      webview: view.webview,
      onDidClose,
      onDidActivate: (listener) => view.onDidChangeVisibility(() => view.visible && listener()),
      column: () => undefined,
      reveal: (preserveFocus) => view.show(preserveFocus),
      showTitle(title) {
        view.description = title;
      },
      toggleMaximized: () => vscode.commands.executeCommand('workbench.action.toggleMaximizedPanel'),
      onMeasured: (heightPx, windowHeightPx) => this.#enlargeOnce(heightPx, windowHeightPx),
    };
  }

  /** The default height of the panel suits a console. VS Code remembers the height, so it is the user's choice from then on. */
  #enlargeOnce(heightPx: number, windowHeightPx: number): void {
    const canResize = heightPx > 0 && this.#view?.visible === true && this.#removal === null;
    if (canResize && !this.#workspaceState.get(enlargedKey)) this.#addedSteps = this.#enlarge(heightPx, windowHeightPx);
  }

  /** Resolves with the number of steps that it has added. */
  async #enlarge(heightPx: number, windowHeightPx: number): Promise<number> {
    const { reservedPx, minPx, maxPx } = wantedHeight;
    const wantedPx = Math.min(maxPx, Math.max(minPx, windowHeightPx - reservedPx));
    const steps = Math.max(0, Math.ceil((wantedPx - heightPx) / resizeStepPx));
    await this.#workspaceState.update(enlargedKey, true);
    if (await resizeEditors('decreaseViewHeight', steps)) return steps;
    await this.#workspaceState.update(enlargedKey, undefined);
    return 0;
  }
}

/** Resizes the editor area, and so the panel. Returns false if groups lie above each other, because one of them would be resized instead. */
async function resizeEditors(action: 'increaseViewHeight' | 'decreaseViewHeight', steps: number): Promise<boolean> {
  if (vscode.window.tabGroups.all.length > 1 && !(await areGroupsSideBySide())) return false;
  for (let step = 0; step < steps; step++) await vscode.commands.executeCommand(`workbench.action.${action}`);
  return true;
}
