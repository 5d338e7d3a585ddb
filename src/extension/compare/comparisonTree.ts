// The Comparison view and its rows: the two runs, and each difference with its places in both.

import * as vscode from 'vscode';
import type { RunName } from '../../analysis/diff/difference.ts';
import { hasCountInMessage } from '../../report/differenceCount.ts';
import { formatCount } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { readRunAt } from '../readRun.ts';
import { asCommand } from '../runCommand.ts';
import { nameOfRun } from '../runName.ts';
import type { RunsView } from '../runs/runsView.ts';
import type { ComparedFiles, ShownComparison, ShownDifference, ShownPlace } from './shownComparison.ts';

export class ComparisonRow extends vscode.TreeItem {
  children: ComparisonRow[] = [];
  /** Where the row leads, with the path of the trace. */
  target: (ShownPlace & { readonly file: string }) | null = null;

  constructor(text: string, icon: string) {
    super(text.replaceAll(/\s+/g, ' '));
    this.tooltip = text;
    this.iconPath = new vscode.ThemeIcon(icon);
  }
}

const icons: Readonly<Record<ShownDifference['kind'], string>> = {
  output: 'output',
  order: 'arrow-swap',
  race: 'milestone',
  outcome: 'git-branch',
  count: 'diff',
  finding: 'warning',
  wait: 'watch',
};

export function comparisonRows({ differences, omitted, missing }: ShownComparison, files: ComparedFiles, runs: RunsView): ComparisonRow[] {
  return [
    runRow('A', files.A, runs),
    runRow('B', files.B, runs),
    ...missing.map((text) => new ComparisonRow(translateText(text), 'info')),
    ...differences.map((difference, at) => differenceRow(difference, files, at === 0)),
    ...(omitted > 0 ? [new ComparisonRow(vscode.l10n.t('Further differences: {0}', formatCount(omitted)), 'ellipsis')] : []),
  ];
}

/** Looks and acts like the run's row in the list of runs. */
function runRow(name: RunName, file: string, runs: RunsView): ComparisonRow {
  const run = readRunAt(file);
  if (run === null) return new ComparisonRow(`${name}: ${file}`, 'file');
  const { description, iconPath, tooltip, command } = runs.getTreeItem({ kind: 'run', run });
  return Object.assign(new ComparisonRow(`${name}: ${nameOfRun(run)}`, 'file'), { description, iconPath, tooltip, command });
}

function differenceRow({ kind, message, count, places }: ShownDifference, files: ComparedFiles, isExpanded: boolean): ComparisonRow {
  const row = new ComparisonRow(translateText(message), icons[kind]);
  row.description = count > 1 && !hasCountInMessage(kind) ? `×${formatCount(count)}` : '';
  row.collapsibleState = isExpanded ? vscode.TreeItemCollapsibleState.Expanded : vscode.TreeItemCollapsibleState.Collapsed;
  row.children = places.map((place) => placeRow(place, files[place.run]));
  const withSource = row.children.find(({ target }) => target?.location !== null);
  if (withSource !== undefined) row.command = asCommand('', 'showDifferenceSource', withSource);
  return row;
}

function placeRow(place: ShownPlace, file: string): ComparisonRow {
  const row = new ComparisonRow(`${place.run}: ${translateText(place.message)}`, 'pulse');
  row.target = { ...place, file };
  row.contextValue = place.location === null ? 'place' : 'place source';
  row.command = asCommand('', 'showDifference', row);
  return row;
}

const viewId = 'traceConcurrency.comparison';

/** The view in the panel that shows the last comparison. */
export class ComparisonView implements vscode.Disposable {
  #rows: ComparisonRow[] = [];
  readonly #changed = new vscode.EventEmitter<undefined>();
  readonly #tree = vscode.window.createTreeView<ComparisonRow>(viewId, {
    treeDataProvider: {
      onDidChangeTreeData: this.#changed.event,
      getChildren: (row) => row?.children ?? this.#rows,
      getTreeItem: (row) => row,
    },
  });

  async show(headline: string, rows: ComparisonRow[]): Promise<void> {
    this.#rows = rows;
    this.#tree.message = headline;
    this.#changed.fire(undefined);
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', true);
    await vscode.commands.executeCommand(`${viewId}.focus`);
  }

  async close(): Promise<void> {
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', false);
  }

  dispose(): void {
    this.#tree.dispose();
    this.#changed.dispose();
  }
}
