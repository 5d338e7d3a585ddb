// Explores a test or program with the user's settings, with a notification that shows the progress and can cancel it.

import * as vscode from 'vscode';
import type { ExplorationProgress } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { formatCount } from '../../text/format.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { chooseTracePath } from '../runs/startRun.ts';
import { readSettings } from '../settings.ts';
import type { Exploration, ExploreOptions } from './exploration.ts';
import { runExplore } from './runExplore.ts';

export type ExploreRequest = Pick<ExploreOptions, 'program'> & Partial<Pick<ExploreOptions, 'runs' | 'seed'>>;

/** Saves all files first. Resolves to null after showing why nothing can run. Rejects if the command line reports an error. */
export async function startExploration(request: ExploreRequest, context: vscode.ExtensionContext): Promise<Exploration | null> {
  const { program } = request;
  const { node: configured, environment, exploreRuns, exploreInPlace } = readSettings(program.folder?.uri);
  const node = await findNodeToRun(configured, program.cwd);
  if (node === null) return null;
  await vscode.workspace.saveAll();
  const options = { runs: exploreRuns, seed: 0, ...request, isInPlace: exploreInPlace, environment, node: node.path };
  const out = chooseTracePath(program, context).replace(/\.ctrace$/, scheduleExtension);
  // A notification would turn `[text](command:id)` in the name of a test into a link.
  const title = program.name.replaceAll('](', '] (');
  return vscode.window.withProgress({ location: vscode.ProgressLocation.Notification, title, cancellable: true }, async (shown, token) => {
    const controller = new AbortController();
    token.onCancellationRequested(() => controller.abort());
    let shownRuns = 0;
    const onProgress = (progress: ExplorationProgress): void => {
      const runs = progress.phase === 'exploring' ? progress.runs : shownRuns;
      shown.report({ message: progressText(progress, options.runs), increment: (100 * (runs - shownRuns)) / options.runs });
      shownRuns = runs;
    };
    shown.report({ message: vscode.l10n.t('running it without delays') });
    const commandLine = context.asAbsolutePath('dist/cli.cjs');
    return { ...options, report: await runExplore(options, { commandLine, out, signal: controller.signal, onProgress }) };
  });
}

function progressText({ phase, runs }: ExplorationProgress, maxRuns: number): string {
  switch (phase) {
    case 'exploring':
      return vscode.l10n.t('tried {0} of {1} schedules', formatCount(runs), formatCount(maxRuns));
    case 'shrinking':
      return vscode.l10n.t('found a failure, looking for its cause');
    case 'recording':
      return vscode.l10n.t('recording the timelines');
  }
}
