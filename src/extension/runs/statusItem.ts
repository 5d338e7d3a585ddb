// The status bar items of active runs: they show the timeline of the newest run, restart it and stop it.

import * as vscode from 'vscode';
import type { CommandId } from '../commandTable.ts';
import { nameOfProgram } from '../runName.ts';
import type { ActiveRun } from './activeRun.ts';
import type { ActiveRuns } from './activeRuns.ts';

/** Shows the items while there are active runs. They have no duration and no count: those are in the header of the timeline. */
export function registerStatusItem(activeRuns: ActiveRuns): vscode.Disposable {
  const runItem = createItem('recording', 'Trace Concurrency', 'showTimeline', 50.2);
  const stopItem = createItem('stop', `Trace Concurrency: ${vscode.l10n.t('Stop')}`, 'stop', 50.1);
  const restartItem = createItem('restart', `Trace Concurrency: ${vscode.l10n.t('Restart')}`, 'restart', 50.05);
  restartItem.tooltip = vscode.l10n.t('Click to save all files and restart the program.');
  runItem.backgroundColor = new vscode.ThemeColor('statusBarItem.warningBackground');

  const update = (): void => {
    const newest = activeRuns.running.at(-1);
    if (newest === undefined) {
      runItem.hide();
      stopItem.hide();
      restartItem.hide();
      return;
    }
    describeRun(runItem, newest, activeRuns.running.length - 1);
    describeStop(stopItem, activeRuns.running);
    runItem.show();
    stopItem.show();
    showRestart(restartItem, activeRuns.restartable);
  };
  // After a reload of the window, runs are already active.
  update();
  return vscode.Disposable.from(activeRuns.onChange(update), runItem, stopItem, restartItem);
}

function createItem(id: string, name: string, command: CommandId, priority: number): vscode.StatusBarItem {
  const item = vscode.window.createStatusBarItem(`traceConcurrency.${id}`, vscode.StatusBarAlignment.Left, priority);
  item.name = name;
  item.command = `traceConcurrency.${command}`;
  return item;
}

function describeRun(item: vscode.StatusBarItem, { program, isPaused }: ActiveRun, others: number): void {
  item.text = `$(${isPaused ? 'debug-pause' : 'record'}) ${nameOfProgram(program)}${others > 0 ? ` +${others}` : ''}`;
  item.tooltip = isPaused
    ? vscode.l10n.t('Recording of {0} is paused. Click to show the timeline.', nameOfProgram(program))
    : vscode.l10n.t('Recording {0}. Click to show the timeline.', nameOfProgram(program));
}

function showRestart(item: vscode.StatusBarItem, restartable: readonly ActiveRun[]): void {
  item.text = `$(debug-restart) ${vscode.l10n.t('Restart')}${restartable.length > 1 ? '…' : ''}`;
  if (restartable.length > 0) item.show();
  else item.hide();
}

function describeStop(item: vscode.StatusBarItem, running: readonly ActiveRun[]): void {
  const isAttached = running.every(({ program }) => program.kind === 'process');
  const label = isAttached ? vscode.l10n.t('Detach') : vscode.l10n.t('Stop');
  item.text = `$(${isAttached ? 'debug-disconnect' : 'debug-stop'}) ${label}${running.length > 1 ? '…' : ''}`;
  item.tooltip = isAttached ? vscode.l10n.t('Click to detach. The process keeps running.') : vscode.l10n.t('Click to stop the program.');
}
