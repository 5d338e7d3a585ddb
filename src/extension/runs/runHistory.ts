// Finds the run before a given one of the same program, and says which findings have changed since.

import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { isSimulated } from '../../model/stored/machine.ts';
import type { RunHistory } from '../editor/connectPage.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf, programOfRun } from '../program.ts';
import { type ListedRun, listRuns, readRunAt } from '../readRun.ts';
import { isOfSearch } from '../runName.ts';
import { describeChanges } from './findingChanges.ts';
import type { RunFindings } from './runFindings.ts';

export function createRunHistory(findings: RunFindings): RunHistory {
  return {
    onChange: findings.onChange,
    earlierTrace(trace) {
      const runs = withEarlierRun(trace);
      return runs && vscode.Uri.file(runs.earlier.file);
    },
    describeChanges(trace) {
      const runs = withEarlierRun(trace);
      const before = runs && findings.checkOf(runs.earlier);
      const now = runs && findings.checkOf(runs.later);
      return before && now ? describeChanges(before.findings, now) : null;
    },
  };
}

function withEarlierRun(trace: vscode.Uri): { readonly earlier: ListedRun; readonly later: ListedRun } | null {
  const later = trace.scheme === 'file' ? readRunAt(pathOf(trace)) : null;
  const identity = later && identityOfPlainRun(later);
  if (later === null || identity === null) return null;

  const isEarlier = (run: ListedRun): boolean =>
    identityOfPlainRun(run) === identity && run.manifest!.startedAt < later.manifest!.startedAt;
  const earlier = listRuns(dirname(later.file)).find(isEarlier);
  return earlier === undefined ? null : { earlier, later };
}

/** Null for a run whose order, faults or requests a search has chosen, because its findings say nothing about an edit. */
function identityOfPlainRun(run: ListedRun): string | null {
  const program = programOfRun(run);
  return program === undefined || isOfSearch(run) || isSimulated(run.manifest!) ? null : identityOf(program);
}
