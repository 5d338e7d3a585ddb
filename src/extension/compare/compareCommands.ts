// The command Compare Traces…, and what the links of its result do.

import * as vscode from 'vscode';
import type { RunName } from '../../analysis/diff/difference.ts';
import { type ComparisonLinks, comparisonPage, type PageNode } from '../../report/comparisonPage.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import type { CommandHandlers } from '../commandTable.ts';
import { revealRecorded } from '../editor/revealSource.ts';
import { showTarget } from '../editor/showTarget.ts';
import type { Timelines } from '../editor/timelines.ts';
import { sourcesAmong } from '../editor/traceSources.ts';
import { readRunAt } from '../readRun.ts';
import { nameOfRun } from '../runName.ts';
import type { RunsView } from '../runs/runsView.ts';
import { traceFileOf } from '../runs/traceFileOf.ts';
import { compareInWorker } from './compareInWorker.ts';
import { ComparisonView } from './comparisonView.ts';
import { pickRuns } from './pickRuns.ts';
import type { ComparedFiles, CompareProgress, ShownPlace } from './shownComparison.ts';

export function compareCommands(
  context: vscode.ExtensionContext,
  timelines: Timelines,
  runs: RunsView,
): CommandHandlers<'compareTraces' | 'closeComparison' | 'followComparisonLink'> {
  const view = new ComparisonView(context.extensionUri);
  context.subscriptions.push(view);
  return {
    // The Explorer passes the clicked file, and all selected ones.
    async compareTraces(clicked, selected) {
      const files = await pickRuns(runs, (Array.isArray(selected) && selected.length === 2 ? selected : [clicked]).flatMap(traceFileOf));
      if (files === null) return;
      const comparison = await withCancelableProgress(vscode.l10n.t('Comparing traces'), (signal, progress) =>
        compareInWorker(context, files, signal, (step) => progress.report({ message: describeProgress(step) })),
      );
      if (comparison !== null) await view.show(comparisonPage(comparison, linksOf(files, timelines, runs)));
    },
    closeComparison: () => view.close(),
    followComparisonLink: (link) => view.followLink(link),
  };
}

function describeProgress(step: CompareProgress): string {
  return step.kind === 'reading' ? vscode.l10n.t('reading run {0}', step.run) : vscode.l10n.t('aligning the runs');
}

function linksOf(files: ComparedFiles, timelines: Timelines, runs: RunsView): ComparisonLinks<ShownPlace> {
  return {
    runs: [...describeRun('A', files.A, runs), ' → ', ...describeRun('B', files.B, runs)],
    toTimeline: (place) => () => showEvidence(timelines, files[place.run], place),
    toSource: (location, run) => () => revealRecorded(location, Promise.resolve(sourcesAmong([], vscode.Uri.file(files[run]))), undefined),
  };
}

/** Reads and acts like the run's row in the list of runs. */
function describeRun(name: RunName, file: string, runs: RunsView): readonly PageNode[] {
  const run = readRunAt(file);
  if (run === null) return [`${name}: ${file}`];
  const { description, command } = runs.getTreeItem({ kind: 'run', run });
  const follow = (): unknown => command && vscode.commands.executeCommand(command.command, ...(command.arguments ?? []));
  return [{ label: `${name}: ${nameOfRun(run)}`, follow }, ` (${description})`];
}

async function showEvidence(timelines: Timelines, file: string, { bookmark }: ShownPlace): Promise<void> {
  const shown = await showTarget(timelines, vscode.Uri.file(file), { kind: 'bookmark', bookmark }, { step: 1, preserveFocus: false });
  if (shown?.total === 0)
    void vscode.window.showInformationMessage(
      vscode.l10n.t('The timeline shows another part of this run. Go to its start, then try again.'),
    );
}
