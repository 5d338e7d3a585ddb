// Lets the user choose between the usual search and those that repeat requests or jobs, if the run has either.

import * as vscode from 'vscode';
import type { Overview } from '../../protocol/timelineSource.ts';
import type { SearchDependencies } from '../explore/resultView.ts';
import type { Program } from '../program.ts';
import { duplicateRequests } from '../repetitions/duplicateRequests.ts';
import { retryJobs } from '../repetitions/retryJobs.ts';

/** `none`: the program is a server that does not end. */
export type UsualSearch = 'schedules' | 'faults' | 'none';
type RepeatingSearch = 'duplicates' | 'retries';

/** Each asks for itself before it starts. */
export const repetitions: Readonly<Record<RepeatingSearch, (dependencies: SearchDependencies, program: Program) => Promise<void>>> = {
  duplicates: duplicateRequests,
  retries: retryJobs,
};

/** Resolves to undefined if the user cancels. */
export async function offerRepetitions<Usual extends UsualSearch>(
  usual: Usual,
  overview: Overview | null,
): Promise<Usual | RepeatingSearch | undefined> {
  const hasSerialWrites = overview?.hasSerialWrites === true;
  if (usual === 'none') return hasSerialWrites ? 'duplicates' : usual;
  // The search needs a command that passes or fails by itself.
  const hasJobs = (overview?.activities?.job ?? 0) > 0 && overview!.ended !== null && !overview!.stopped;
  if (!hasSerialWrites && !hasJobs) return usual;

  const duplicates = {
    search: 'duplicates' as const,
    label: vscode.l10n.t('Duplicate Requests…'),
    detail: vscode.l10n.t('Sends two concurrent copies of each request that may write data, as a double click does'),
  };
  const retries = {
    search: 'retries' as const,
    label: vscode.l10n.t('Run Jobs Twice…'),
    detail: vscode.l10n.t('Lets each kind of job lose a response and run again, as a queue can'),
  };
  const other = {
    search: usual,
    label: usual === 'faults' ? vscode.l10n.t('Try Faults') : vscode.l10n.t('Try Other Orders of Timers and I/O'),
  };
  const placeHolder = hasSerialWrites
    ? vscode.l10n.t('Requests wrote to a database one after another, so this run could not show their races')
    : vscode.l10n.t('This run has jobs, and a queue can run each of them twice');
  const items = [...(hasSerialWrites ? [duplicates] : []), ...(hasJobs ? [retries] : []), other];
  return (await vscode.window.showQuickPick(items, { placeHolder }))?.search;
}
