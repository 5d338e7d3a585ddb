// The status bar item for the newest active run. A click stops the program.

import * as vscode from 'vscode';
import { RecordCount } from '../../host/countRecords.ts';
import { runFolderOf } from '../editor/traceOnDisk.ts';
import type { ActiveRun } from './activeRun.ts';
import type { ActiveRuns } from './activeRuns.ts';
import { recordsText } from './recordsText.ts';

const updateIntervalMs = 1000;

/** Shows the item while there are active runs. */
export function registerStatusItem(activeRuns: ActiveRuns): vscode.Disposable {
  let item: vscode.StatusBarItem | undefined;
  let timer: NodeJS.Timeout | undefined;
  const counts = new WeakMap<ActiveRun, RecordCount>();
  const recordsOf = (activeRun: ActiveRun): number => {
    const count = counts.get(activeRun) ?? new RecordCount(runFolderOf(activeRun.file));
    counts.set(activeRun, count);
    return count.read();
  };

  const update = (): void => {
    const [newest] = activeRuns.running.toReversed();
    if (newest === undefined) {
      clearInterval(timer);
      timer = undefined;
      item?.dispose();
      item = undefined;
      return;
    }
    item ??= createItem();
    timer ??= setInterval(update, updateIntervalMs);
    item.text = `$(${newest.isPaused ? 'debug-pause' : 'record'}) ${textOf(newest, recordsOf(newest), activeRuns.running.length - 1)}`;
    item.tooltip = tooltipOf(newest);
  };
  // After a reload of the window, runs are already active.
  update();
  const listening = activeRuns.onChange(update);
  return {
    dispose() {
      listening.dispose();
      clearInterval(timer);
      item?.dispose();
    },
  };
}

function createItem(): vscode.StatusBarItem {
  const item = vscode.window.createStatusBarItem('traceConcurrency.recording', vscode.StatusBarAlignment.Left, 50);
  item.name = 'Trace Concurrency';
  item.command = 'traceConcurrency.stop';
  item.backgroundColor = new vscode.ThemeColor('statusBarItem.warningBackground');
  item.show();
  return item;
}

function textOf(activeRun: ActiveRun, records: number, others: number): string {
  const seconds = Math.floor((Date.now() - activeRun.startedAtMs) / 1000);
  const elapsed = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  const more = others > 0 ? ` +${others}` : '';
  return `${activeRun.program.name} ${elapsed} · ${recordsText(records)}${more}`;
}

function tooltipOf({ program, isPaused }: ActiveRun): string {
  if (program.kind === 'process') return vscode.l10n.t('Click to detach. The process keeps running.');
  return isPaused
    ? vscode.l10n.t('Recording of {0} is paused. Click to stop the program.', program.name)
    : vscode.l10n.t('Recording {0}. Click to stop the program.', program.name);
}
