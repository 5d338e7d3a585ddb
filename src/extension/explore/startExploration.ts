// Searches for a schedule that makes a test or a program fail.

import * as vscode from 'vscode';
import type { SchedulesReport } from '../../model/schedule/report.ts';
import { readSettings } from '../settings.ts';
import type { Exploration, ExploreOptions } from './exploration.ts';
import { launchSearch, prepareLauncher, programArguments } from './launchSearch.ts';
import { resetOptions } from './realServers.ts';

export interface ExploreRequest extends Pick<ExploreOptions, 'program'>, Partial<Pick<ExploreOptions, 'runs' | 'seed' | 'strategy'>> {
  /** The path of the saved state of a search of all orders. */
  readonly continued?: string;
}

type WatchedRequest = ExploreRequest & { readonly onInterim: (known: Exploration) => void };

/** Resolves to null if nothing has run. Rejects if the command line reports an error. */
export async function startExploration(request: WatchedRequest, context: vscode.ExtensionContext): Promise<Exploration | null> {
  const { program, runs = readSettings(program.folder?.uri).exploreRuns, seed = 0, strategy } = request;
  const launcher = await prepareLauncher(program, context);
  if (launcher === null) return null;
  const firstMessage = vscode.l10n.t('running the program once without added delays');
  const onInterim = (known: Exploration['report']): void =>
    request.onInterim({ ...launcher, program, runs, seed, strategy, report: known });
  const report = await launchSearch<SchedulesReport>(launcher, {
    runs: strategy === 'allOrders' ? null : runs,
    seed,
    args: [...strategyOptions(request), ...resetOptions(program), ...programArguments(program)],
    firstMessage,
    onInterim,
  });
  return report && { ...launcher, program, runs, seed, strategy, report };
}

function strategyOptions({ program, strategy, continued }: ExploreRequest): readonly string[] {
  if (continued !== undefined) return ['--all', '--continue', continued];
  if (strategy === 'allOrders') return ['--all'];
  return strategy === undefined && program.kind === 'program' ? ['--all-if-small'] : [];
}
