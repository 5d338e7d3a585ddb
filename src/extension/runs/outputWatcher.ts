// Reads what a run prints through VS Code's shell integration, and shows its last line in the status bar until the terminal opens.

import * as vscode from 'vscode';
import type { CurrentRun } from '../currentRun.ts';
import { asCommand, registerCommand } from '../runCommand.ts';
import { statusText } from '../statusText.ts';
import { classifyOutput } from './terminalOutput.ts';

/** Only the end of the output is kept. */
const maxDataLength = 4000;
/** An unfinished line that stays for this long is taken for a prompt. */
const promptMs = 500;

interface OutputListener {
  readonly trace: vscode.Uri;
  /** The program shows a prompt, or the user asks for the terminal. */
  show(): void;
  /** The program has printed more than one line. */
  onLines(): void;
}

export class OutputWatcher implements vscode.Disposable {
  readonly #item = vscode.window.createStatusBarItem('traceConcurrency.output', vscode.StatusBarAlignment.Left, 50.05);
  /** That of the newest run. */
  #terminal: vscode.Terminal | undefined;
  readonly #watched = new WeakMap<vscode.Terminal, OutputListener>();
  readonly #read = new WeakSet<vscode.Terminal>();
  readonly #listeners = vscode.Disposable.from(
    vscode.window.onDidStartTerminalShellExecution(({ terminal, execution }) => {
      if (this.#watched.has(terminal) && !this.#read.has(terminal)) void this.#follow(terminal, execution.read());
    }),
    vscode.window.onDidCloseTerminal((terminal) => this.hide(terminal)),
    registerCommand('showOutput', () => this.#terminal && this.#watched.get(this.#terminal)?.show()),
  );
  readonly #current: CurrentRun;
  #hasLine = false;

  constructor(current: CurrentRun) {
    this.#current = current;
    current.onChange(() => this.#updateVisibility());
  }

  watch(terminal: vscode.Terminal, listener: OutputListener): void {
    this.#terminal = terminal;
    this.#watched.set(terminal, listener);
    this.#hasLine = false;
    this.#item.hide();
  }

  /** Whether VS Code passes on the output of this terminal. */
  isReading(terminal: vscode.Terminal): boolean {
    return this.#read.has(terminal);
  }

  /** Stops showing the line of this terminal, or of any. */
  hide(terminal: vscode.Terminal | undefined = this.#terminal): void {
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
    const listener = this.#watched.get(terminal)!;
    let data = '';
    let promptTimer: NodeJS.Timeout | undefined;
    for await (const chunk of chunks) {
      data = (data + chunk).slice(-maxDataLength);
      const { lastLine, hasSeveralLines, isUnfinished } = classifyOutput(data);
      clearTimeout(promptTimer);
      if (isUnfinished) promptTimer = setTimeout(listener.show, promptMs);
      if (hasSeveralLines) listener.onLines();
      if (lastLine !== '' && terminal === this.#terminal) this.#showLine(lastLine);
    }
    clearTimeout(promptTimer);
  }

  #showLine(text: string): void {
    this.#item.name = vscode.l10n.t('Output of the Program');
    this.#item.text = `$(terminal) ${statusText(text, 45)}`;
    this.#item.tooltip = `${text}\n${vscode.l10n.t('Show Terminal')}`;
    this.#item.command = asCommand('', 'showOutput');
    this.#hasLine = true;
    this.#updateVisibility();
  }

  #updateVisibility(): void {
    const trace = this.#terminal && this.#watched.get(this.#terminal)?.trace;
    if (this.#hasLine && trace !== undefined && !this.#current.excludes(trace)) this.#item.show();
    else this.#item.hide();
  }
}
