// Searches for a schedule that makes a test or a program fail.

import * as vscode from 'vscode';
import { readSettings } from '../settings.ts';
import type { Exploration, ExploreOptions } from './exploration.ts';
import { launchSearch, prepareLauncher, programArguments } from './launchSearch.ts';

export type ExploreRequest = Pick<ExploreOptions, 'program'> & Partial<Pick<ExploreOptions, 'runs' | 'seed'>>;

/** Resolves to null if nothing has run. Rejects if the command line reports an error. */
export async function startExploration(
  request: ExploreRequest,
  context: vscode.ExtensionContext,
  onInterim: (known: Exploration) => void,
): Promise<Exploration | null> {
  const { program, runs = readSettings(program.folder?.uri).exploreRuns, seed = 0 } = request;
  const launcher = await prepareLauncher(program, context);
  if (launcher === null) return null;
  const firstMessage = vscode.l10n.t('running it without delays');
  const options = { ...launcher, program, runs, seed };
  const search = { runs, seed, args: programArguments(program), firstMessage };
  const report = await launchSearch(launcher, {
    ...search,
    onInterim: (known) => onInterim({ ...options, report: known, isRunning: true }),
  });
  return report && { ...options, report };
}
