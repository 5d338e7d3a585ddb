// Reads what a run prints through VS Code's shell integration, and shows a single line in the status bar instead of the terminal.

import * as vscode from 'vscode';
import { statusText } from '../statusText.ts';
import { classifyOutput } from './terminalOutput.ts';

/** More than this is no single line, whatever it contains. */
const maxDataLength = 4000;

export class OutputWatcher implements vscode.Disposable {
  readonly #item = vscode.window.createStatusBarItem('traceConcurrency.output', vscode.StatusBarAlignment.Left, 50.05);
  /** That of the newest run. */
  #terminal: vscode.Terminal | undefined;
  readonly #onMore = new WeakMap<vscode.Terminal, () => void>();
  readonly #read = new WeakSet<vscode.Terminal>();
  readonly #listeners = vscode.Disposable.from(
    vscode.window.onDidStartTerminalShellExecution(({ terminal, execution }) => {
      if (this.#onMore.has(terminal) && !this.#read.has(terminal)) void this.#follow(terminal, execution.read());
    }),
    vscode.window.onDidCloseTerminal((terminal) => this.hide(terminal)),
    vscode.commands.registerCommand('traceConcurrency.showOutput', () => this.#terminal && this.#onMore.get(this.#terminal)?.()),
  );

  /** @param show - called when there is more than one line, or the user asks for the terminal */
  watch(terminal: vscode.Terminal, show: () => void): void {
    this.#terminal = terminal;
    this.#onMore.set(terminal, show);
    this.#item.hide();
  }

  /** Whether VS Code passes on the output of this terminal. */
  isReading(terminal: vscode.Terminal): boolean {
    return this.#read.has(terminal);
  }

  /** Stops showing the line of this terminal. */
  hide(terminal: vscode.Terminal): void {
    if (terminal !== this.#terminal) return;
    this.#terminal = undefined;
    this.#item.hide();
  }

  dispose(): void {
    this.#item.dispose();
    this.#listeners.dispose();
  }

  async #follow(terminal: vscode.Terminal, chunks: AsyncIterable<string>): Promise<void> {
    this.#read.add(terminal);
    let data = '';
    for await (const chunk of chunks) {
      data += chunk;
      const output = classifyOutput(data);
      if (output.kind === 'more' || data.length > maxDataLength) return this.#onMore.get(terminal)?.();
      if (output.kind === 'line' && terminal === this.#terminal) this.#showLine(output.text);
    }
  }

  #showLine(text: string): void {
    this.#item.name = vscode.l10n.t('Output of the Program');
    this.#item.text = `$(terminal) ${statusText(text, 45)}`;
    this.#item.tooltip = `${text}\n${vscode.l10n.t('Show Terminal')}`;
    this.#item.command = 'traceConcurrency.showOutput';
    this.#item.show();
  }
}
