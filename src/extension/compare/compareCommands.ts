// The command Compare Traces…, and those of the rows of its result.

import * as vscode from 'vscode';
import { translateText } from '../../text/translate.ts';
import type { CommandHandler } from '../commandHandler.ts';
import { revealSource } from '../editor/revealSource.ts';
import { showTarget } from '../editor/showTarget.ts';
import type { Timelines } from '../editor/timelines.ts';
import type { RunNode, RunsView } from '../runs/runsView.ts';
import { compareInWorker } from './compareInWorker.ts';
import { ComparisonRow, comparisonRows } from './comparisonTree.ts';
import { ComparisonView } from './comparisonView.ts';
import { pickRuns } from './pickRuns.ts';

export function compareCommands(
  context: vscode.ExtensionContext,
  timelines: Timelines,
  runs: RunsView,
): Readonly<Record<string, CommandHandler>> {
  const view = new ComparisonView();
  context.subscriptions.push(view);
  return {
    // The Explorer passes the clicked file, and all selected ones.
    async compareTraces(clicked, selected) {
      const files = await pickRuns(runs, (Array.isArray(selected) && selected.length === 2 ? selected : [clicked]).flatMap(traceFileOf));
      if (files === null) return;
      const comparison = await compareInWorker(context.asAbsolutePath('dist/compareWorker.cjs'), files);
      if (comparison !== null) await view.show(translateText(comparison.headline), comparisonRows(comparison, files, runs));
    },
    closeComparison: () => view.close(),
    showDifference: (row) => showEvidence(timelines, row),
    async showDifferenceSource(row) {
      const location = row instanceof ComparisonRow ? row.target?.location : null;
      if (location) await revealSource(location, undefined);
    },
  };
}

function traceFileOf(target: unknown): readonly string[] {
  if (target instanceof vscode.Uri) return target.path.endsWith('.ctrace') ? [target.fsPath] : [];
  const node = target as RunNode | undefined;
  return node?.kind === 'run' ? [node.run.file] : [];
}

async function showEvidence(timelines: Timelines, row: unknown): Promise<void> {
  if (!(row instanceof ComparisonRow) || row.target === null) return;
  const { file, bookmark } = row.target;
  const shown = await showTarget(timelines, vscode.Uri.file(file), { kind: 'bookmark', bookmark }, { step: 1, preserveFocus: false });
  if (shown?.total === 0)
    void vscode.window.showInformationMessage(
      vscode.l10n.t('The timeline shows another part of this run. Go to its start, then try again.'),
    );
}
