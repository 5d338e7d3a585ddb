// Commands that act on one run: stop, restart, pause, record more, open, repeat, rename and delete.

import { basename, dirname, join } from 'node:path';
import * as vscode from 'vscode';
import { describeSystemError } from '../../host/errors.ts';
import { timePrefix } from '../../ownFiles/ownNames.ts';
import type { CommandHandlers, CommandId } from '../commandTable.ts';
import { revealRun } from '../editor/moveTimeline.ts';
import { activeTrace, openTimeline } from '../editor/timelineEditor.ts';
import type { Timelines } from '../editor/timelines.ts';
import { pathOf } from '../pathOf.ts';
import type { ListedRun, RunNode } from '../readRun.ts';
import { readRunAt } from '../readRun.ts';
import { nameOfProgram, nameOfRun } from '../runName.ts';
import type { ActiveRun } from './activeRun.ts';
import type { ActiveRuns } from './activeRuns.ts';
import { deleteRuns } from './deleteRuns.ts';
import { recordMore } from './recordMore.ts';
import { type DecideChange, runAgainFromTrace, withVariables } from './runAgain.ts';
import type { RunsView } from './runsView.ts';
import type { RunDependencies } from './startRun.ts';

type RunAction = (node: RunNode & { kind: 'run' }) => Promise<void>;

export function runCommands(dependencies: RunDependencies, view: RunsView, timelines: Timelines) {
  const { activeRuns, panel } = dependencies;
  const forShownRun = async (target: unknown, act: (trace: vscode.Uri) => Promise<void>): Promise<void> => {
    const trace = traceOfTarget(target) ?? activeTrace() ?? panel.trace ?? newestTrace(activeRuns, view);
    if (trace === null) void vscode.window.showInformationMessage(vscode.l10n.t('No runs in this workspace yet.'));
    else await act(trace);
  };
  const runAgainWith = (target: unknown, decide?: DecideChange): Promise<void> =>
    forShownRun(target, (trace) => runAgainFromTrace(trace, dependencies, decide));
  return {
    stop: async (run) => (run instanceof vscode.Uri ? stopRunOfTrace(run, activeRuns) : stop(activeRuns, run)),
    pauseRecording: (node) => setPaused(activeRuns, true, node),
    resumeRecording: (node) => setPaused(activeRuns, false, node),
    refreshRuns: async () => view.refresh(),
    openRun: forRun(async ({ run }) => {
      const trace = vscode.Uri.file(run.file);
      // A tab would cover the source, or be a second viewer above the panel.
      const isTabFree = activeTrace() !== null || (panel.trace === null && vscode.window.visibleTextEditors.length === 0);
      await (isTabFree ? openTimeline(trace) : revealRun(trace, panel, timelines, true));
    }),
    runAgain: (target) => runAgainWith(target),
    async restart(node) {
      const prompt = vscode.l10n.t('Select the program to restart');
      const run = await pickActiveRun(activeRuns, node, activeRuns.restartable, prompt);
      if (run !== undefined) await runAgainFromTrace(vscode.Uri.file(run.file), dependencies);
    },
    runAgainWith: (target, suggested) => forShownRun(target, (trace) => recordMore(trace, suggested, dependencies)),
    runWithVariables: (target, further) => runAgainWith(target, (program) => withVariables(program, further)),
    // A key passes no row to these two.
    async renameRun(node) {
      await forRun(({ run }) => renameRun(run))(node ?? view.selection[0]);
      view.refresh();
    },
    async deleteRun(clicked, selected) {
      await deleteRuns(selected ?? (clicked === undefined ? view.selection : [clicked]), dependencies);
      view.refresh();
    },
    revealRun: forRun(async ({ run }) => void (await vscode.commands.executeCommand('revealInExplorer', vscode.Uri.file(run.file)))),
  } satisfies Partial<CommandHandlers<CommandId>>;
}

/** The trace of the latest program that still runs, else of the newest run; null if there are no runs. */
export function newestTrace(activeRuns: ActiveRuns, view: RunsView): vscode.Uri | null {
  const file = activeRuns.running.at(-1)?.file ?? view.all()[0]?.file;
  return file === undefined ? null : vscode.Uri.file(file);
}

/** The trace of a command's argument, which is a file or a row of the list of runs; else null. */
export function traceOfTarget(target: unknown): vscode.Uri | null {
  const node = target as RunNode | undefined;
  return target instanceof vscode.Uri ? target : node?.kind === 'run' ? vscode.Uri.file(node.run.file) : null;
}

function forRun(act: RunAction): (node?: RunNode) => Promise<void> {
  return async (node) => {
    if (node?.kind === 'run') await act(node);
  };
}

function stopRunOfTrace(trace: vscode.Uri, activeRuns: ActiveRuns): void {
  const activeRun = activeRuns.find(pathOf(trace));
  if (activeRun !== undefined) activeRun.stop();
  else if (readRunAt(pathOf(trace))?.kind === 'unfinished')
    void vscode.window.showInformationMessage(vscode.l10n.t('This window did not start the program. Stop it where it was started.'));
}

/** The active run of `node`; without a node, the only candidate, or the one that the user picks. */
async function pickActiveRun(
  activeRuns: ActiveRuns,
  node: RunNode | undefined,
  candidates: readonly ActiveRun[],
  prompt: string,
): Promise<ActiveRun | undefined> {
  if (node !== undefined) return node.kind === 'run' ? activeRuns.find(node.run.file) : undefined;
  if (candidates.length <= 1) return candidates[0];
  const items = candidates.map((activeRun) => ({
    label: nameOfProgram(activeRun.program),
    description: basename(activeRun.file),
    activeRun,
  }));
  const picked = await vscode.window.showQuickPick(items, { placeHolder: prompt });
  return picked?.activeRun;
}

async function stop(activeRuns: ActiveRuns, node?: RunNode): Promise<void> {
  (await pickActiveRun(activeRuns, node, activeRuns.running, vscode.l10n.t('Select the program to stop')))?.stop();
}

async function setPaused(activeRuns: ActiveRuns, isPaused: boolean, node?: RunNode): Promise<void> {
  const candidates = activeRuns.running.filter((activeRun) => activeRun.isPaused !== isPaused);
  const prompt = isPaused ? vscode.l10n.t('Select the recording to pause') : vscode.l10n.t('Select the recording to resume');
  const activeRun = await pickActiveRun(activeRuns, node, candidates, prompt);
  if (activeRun === undefined) return;
  try {
    activeRuns.setPaused(activeRun, isPaused);
  } catch (error) {
    const name = activeRun.program.name;
    void vscode.window.showWarningMessage(
      isPaused
        ? vscode.l10n.t('Could not pause the recording of {0}: {1}.', name, describeSystemError(error))
        : vscode.l10n.t('Could not resume the recording of {0}: {1}.', name, describeSystemError(error)),
    );
  }
}

/** Asks for a new name and renames the trace file. Never overwrites an existing file. */
async function renameRun(run: ListedRun): Promise<void> {
  const name = await vscode.window.showInputBox({
    title: vscode.l10n.t('Rename {0}', nameOfRun(run)),
    prompt: vscode.l10n.t('Renamed runs are not deleted automatically.'),
    // A name that starts with a time counts as generated, and is not shown.
    value: basename(run.file, '.ctrace').replace(timePrefix, ''),
    validateInput: (value) =>
      /^[^/\\:*?"<>|]*[^/\\:*?"<>|. ][^/\\:*?"<>|]*$/.test(value)
        ? null
        : vscode.l10n.t('This is not a valid file name. Choose a different name.'),
  });
  if (name === undefined || name === basename(run.file, '.ctrace')) return;
  const target = vscode.Uri.file(join(dirname(run.file), `${name}.ctrace`));
  const edit = new vscode.WorkspaceEdit();
  edit.renameFile(vscode.Uri.file(run.file), target, { overwrite: false });
  if (!(await vscode.workspace.applyEdit(edit)))
    void vscode.window.showErrorMessage(
      vscode.l10n.t('Could not rename {0}. A file with this name already exists, or the folder is not writable.', nameOfRun(run)),
    );
}
