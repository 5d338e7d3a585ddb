// The run that the source and the status bar are about: the one in the panel, until another one starts or has its findings listed.

import * as vscode from 'vscode';

export class CurrentRun implements vscode.Disposable {
  #trace: vscode.Uri | null = null;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;

  get trace(): vscode.Uri | null {
    return this.#trace;
  }

  /** With null, no run is excluded, and each place shows the newest one that it knows. */
  set(trace: vscode.Uri | null): void {
    this.#trace = trace;
    this.#changed.fire();
  }

  rename(from: vscode.Uri, to: vscode.Uri): void {
    if (this.#trace?.toString() === from.toString()) this.set(to);
  }

  excludes(trace: vscode.Uri): boolean {
    return this.#trace !== null && this.#trace.toString() !== trace.toString();
  }

  dispose(): void {
    this.#changed.dispose();
  }
}
