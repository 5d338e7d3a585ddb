// Lets the user choose the two runs to compare, and offers the most useful partner of a run first.

import * as vscode from 'vscode';
import { activeTrace } from '../editor/timelineEditor.ts';
import { pathOf } from '../pathOf.ts';
import { type ListedRun, readRunAt } from '../readRun.ts';
import { isOfSearch, nameOfRun } from '../runName.ts';
import type { RunsView } from '../runs/runsView.ts';
import type { ComparedFiles } from './shownComparison.ts';

/** Asks for the runs that `selected` lacks. A is the earlier one. Resolves to null if the user cancels. */
export async function pickRuns(view: RunsView, selected: readonly string[]): Promise<ComparedFiles | null> {
  const [one, other] = selected.map(readRunAt);
  const first = one ?? (await pickFirst(view));
  const second = first && (other ?? (await pickPartner(view, first)));
  if (first === null || second === null) return null;
  const startOf = ({ manifest }: ListedRun): string => manifest?.startedAt ?? '';
  // A search records its runs in any order, and the one that passed is the reference.
  const isSearchPair = isOfSearch(first) && isOfSearch(second) && hasSucceeded(first) !== hasSucceeded(second);
  const isInOrder = isSearchPair ? hasSucceeded(first) : startOf(first) <= startOf(second);
  return isInOrder ? { A: first.file, B: second.file } : { A: second.file, B: first.file };
}

/** As for the button in its header, the active timeline is the first run. */
function pickFirst(view: RunsView): Promise<ListedRun | null> {
  const trace = activeTrace();
  const active = trace === null ? null : readRunAt(pathOf(trace));
  return active !== null ? Promise.resolve(active) : pickRun(view, view.all(), vscode.l10n.t('Select the first run'));
}

/** Runs of the same command come first, and among them those with the opposite result. */
function pickPartner(view: RunsView, first: ListedRun): Promise<ListedRun | null> {
  const rankOf = (run: ListedRun): number => {
    if (run.manifest?.command.join(' ') !== first.manifest?.command.join(' ')) return 2;
    return hasSucceeded(run) === hasSucceeded(first) ? 1 : 0;
  };
  const others = view.all().filter(({ file }) => file !== first.file);
  others.sort((a, b) => rankOf(a) - rankOf(b));
  return pickRun(view, others, vscode.l10n.t('Select the run to compare with {0}', nameOfRun(first)));
}

async function pickRun(view: RunsView, runs: readonly ListedRun[], placeHolder: string): Promise<ListedRun | null> {
  const title = vscode.l10n.t('Compare Traces');
  const items = runs.map((run) => {
    const { description, iconPath } = view.getTreeItem({ kind: 'run', run });
    return { run, label: nameOfRun(run), description: String(description), iconPath: iconPath as vscode.ThemeIcon };
  });
  const browse = { run: null, label: vscode.l10n.t('Browse…'), iconPath: new vscode.ThemeIcon('folder-opened'), alwaysShow: true };
  const picked = await vscode.window.showQuickPick([...items, browse], { title, placeHolder, matchOnDescription: true });
  if (picked?.run !== null) return picked?.run ?? null;
  const [uri] = (await vscode.window.showOpenDialog({ title, filters: { [vscode.l10n.t('Concurrency traces')]: ['ctrace'] } })) ?? [];
  return uri === undefined ? null : readRunAt(pathOf(uri));
}

function hasSucceeded({ manifest }: ListedRun): boolean {
  return manifest?.ended?.code === 0;
}
