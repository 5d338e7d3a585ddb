// The probes of shared state and of async context.

import { contextSteps } from '../../../model/kinds/accessKinds.ts';
import { guarded } from '../../base/guard.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type AccessReport, Conflicts } from './conflicts.ts';
import { type ContextReport, Contexts } from './contexts.ts';
import { type FieldReport, FieldUses } from './fieldUses.ts';

export interface StateProbes {
  /** Shared state is accessed. @returns a time before that of every later {@link W}; 0 if this access is not to be reported */
  N(site: number): number;
  /** Shared state has been written, or is read back. */
  W(site: number, report: AccessReport): AccessReport;
  /** A field is used. @returns whether to report that to {@link B} */
  A(site: number): boolean;
  B(site: number, report: FieldReport): FieldReport;
  /** Work that reads an `AsyncLocalStorage` is handed over, or starts. */
  C(site: number, report: ContextReport): ContextReport;
}

/** Each site has this budget of checks, and a reserve for bursts, so that hot code stays fast. That can hide a rare conflict. */
const maxReportsPerSecond = 500;
const reservedReports = 20_000;
/** No finding needs the uses of fields, so their budget is small. */
const maxUsesPerSecond = 20;
const reservedUses = 200;
const pauseSlots = 1024;
const pauseNs = 100e6;
const queueStep = contextSteps.indexOf('queue');

export function createStateProbes(recorder: Recorder): StateProbes {
  const budgets = new SiteBudgets(recorder.clock, maxReportsPerSecond, 'accesses', reservedReports);
  const fieldBudgets = new SiteBudgets(recorder.clock, maxUsesPerSecond, 'repeats', reservedUses);
  // In hot code, a site without budget costs only one comparison.
  const pausedUntilNs = new Float64Array(pauseSlots);
  const { clock } = recorder;
  const takeUse = (site: number): boolean => {
    const isTaken = recorder.hasFullDetail && fieldBudgets.take(site);
    if (!isTaken) pausedUntilNs[site % pauseSlots] = clock.time + pauseNs;
    return isTaken;
  };
  const reportingTo =
    <Report>(receiver: { report(site: number, report: Report): void }) =>
    (site: number, report: Report): Report => {
      guarded('shared state', () => receiver.report(site, report));
      return report;
    };
  const reportContext = reportingTo(new Contexts(recorder));
  return {
    N: (site) => (budgets.take(site) ? recorder.clock.time : 0),
    W: reportingTo(new Conflicts(recorder)),
    A: (site) => clock.time >= pausedUntilNs[site % pauseSlots]! && takeUse(site),
    B: reportingTo(new FieldUses(recorder)),
    // Without all pushes, a job could be taken for an earlier one with the same value.
    C: (site, report) =>
      report[0] === queueStep || budgets.take(site * contextSteps.length + report[0]) ? reportContext(site, report) : report,
  };
}
