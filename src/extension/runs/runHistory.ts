// Finds the run before a given one of the same program, and says which findings and times have changed since.

import { dirname } from 'node:path';
import * as vscode from 'vscode';
import { isSimulated } from '../../model/stored/machine.ts';
import type { RunHistory } from '../editor/connectPage.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf, programOfRun } from '../program.ts';
import { type ListedRun, listRuns, readRunAt } from '../readRun.ts';
import { isOfSearch } from '../runName.ts';
import { describeChanges, describeTime } from './findingChanges.ts';
import type { RunFindings } from './runFindings.ts';

export interface TimeChanges {
  readonly onChange: vscode.Event<void>;
  /** Null if there is nothing to say yet. */
  describe(earlier: ListedRun, later: ListedRun): string | null;
}

export function createRunHistory(findings: RunFindings, times: TimeChanges): RunHistory {
  return {
    onChange: (listener) => vscode.Disposable.from(findings.onChange(listener), times.onChange(listener)),
    earlierTrace(trace) {
      const runs = withEarlierRun(trace);
      return runs && vscode.Uri.file(runs.earlier.file);
    },
    describeChanges(trace) {
      const runs = withEarlierRun(trace);
      if (runs === null) return null;
      const before = findings.checkOf(runs.earlier);
      const now = findings.checkOf(runs.later);
      const time = times.describe(runs.earlier, runs.later);
      return before && now ? describeChanges([...before.findings, ...findings.untestedOf(runs.earlier)], now, time) : describeTime(time);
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
