// The active runs of this window. Notifies listeners of changes, and updates the context keys for menus.

import * as vscode from 'vscode';
import { settingsSection } from '../settings.ts';
import type { ActiveRun } from './activeRun.ts';

export class ActiveRuns implements vscode.Disposable {
  readonly #running = new Set<ActiveRun>();
  /** Runs that ended without a trace, by the path of that trace. Their timelines show a specific error. */
  readonly #endedWithoutTrace = new Map<string, ActiveRun>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;
  readonly #started = new vscode.EventEmitter<ActiveRun>();
  readonly onStart: vscode.Event<ActiveRun> = this.#started.event;
  readonly #written = new vscode.EventEmitter<string>();
  /** Fires with the path of the trace when a run has ended. */
  readonly onTraceWritten: vscode.Event<string> = this.#written.event;

  get running(): readonly ActiveRun[] {
    return [...this.#running];
  }

  /** The command of a process that was only attached to is unknown. */
  get restartable(): readonly ActiveRun[] {
    return this.running.filter(({ program }) => program.kind !== 'process');
  }

  /** The active run whose trace will be `file`. */
  find(file: string): ActiveRun | undefined {
    return this.running.find((activeRun) => activeRun.file === file);
  }

  /** Like {@link find}, but includes runs that have ended without a trace. */
  findStarted(file: string): ActiveRun | undefined {
    return this.find(file) ?? this.#endedWithoutTrace.get(file);
  }

  /** Adds a run, and removes it when it has ended. */
  add(activeRun: ActiveRun): void {
    this.#running.add(activeRun);
    this.#started.fire(activeRun);
    this.#notify();
    void activeRun.ended.then(({ trace }) => {
      if (trace) this.#written.fire(activeRun.file);
      else this.#endedWithoutTrace.set(activeRun.file, activeRun);
      this.#running.delete(activeRun);
      this.#notify();
    });
  }

  /** Pauses or resumes recording. @throws like {@link ActiveRun.setPaused} */
  setPaused(activeRun: ActiveRun, isPaused: boolean): void {
    activeRun.setPaused(isPaused);
    this.#notify();
  }

  /** Stops the runs that this window has started, because the window is closing or reloading. */
  dispose(): void {
    for (const activeRun of this.#running) if (activeRun.endsWithWindow) activeRun.stop();
    this.#changed.dispose();
    this.#started.dispose();
    this.#written.dispose();
  }

  #notify(): void {
    void vscode.commands.executeCommand('setContext', `${settingsSection}.recording`, this.#running.size > 0);
    const hasRun = (paused: boolean): boolean => this.running.some(({ isPaused }) => isPaused === paused);
    void vscode.commands.executeCommand('setContext', `${settingsSection}.canPause`, hasRun(false));
    void vscode.commands.executeCommand('setContext', `${settingsSection}.canResume`, hasRun(true));
    if (this.#running.size > 0) void vscode.commands.executeCommand('setContext', `${settingsSection}.noTrace`, false);
    this.#changed.fire();
  }
}
