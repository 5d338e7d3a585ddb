// Narrows a failed sweep down to one injection into one kind of job, and confirms it.
//
//     sweep of this kind ─ fails ─→ each injection alone ─ does harm ─→ with the library's retry ─ the same ─→ undisturbed ─ passes ─→ unsafe

import { hasUnreachedEffects, jobsOfKind } from '../../../analysis/attempts/sweptEffects.ts';
import { outcomeOfAttempt } from '../../../analysis/attribution/attempts.ts';
import type { Injection } from '../../../model/schedule/retries.ts';
import { uncheckedJobs } from '../../../model/schedule/retryReport.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findAssertions } from './failedAssertions.ts';
import { type Doubt, type Harm, judgeInjection } from './judgeInjection.ts';
import type { RetryRun, RetryRuns } from './retryRuns.ts';

export type Judgement = Doubt | ConfirmedHarm | { readonly kind: 'passed'; readonly sweeps: readonly Trace[] };
/** `run`: the one that has confirmed it. */
type ConfirmedHarm = Harm & { readonly run: RetryRun };

export interface Search {
  readonly runs: RetryRuns;
  readonly undisturbed: RetryRun;
  /** Of all kinds of jobs. */
  readonly sweep: RetryRun;
}

const stopped: Doubt = { kind: 'doubt', reason: 'stopped' };
const reasonsByRank = Object.keys(uncheckedJobs);

export async function judgeJob(name: string, search: Search): Promise<Judgement> {
  const { runs, sweep, undisturbed } = search;
  const hasPassed = sweep.ended === 0 || isBesideFailures(name, search);
  const isAlone = sweep.jobs.every(({ job }) => job === name) && sweep.jobs.length > 0;
  let run = hasPassed || isAlone ? sweep : await runs.run({ kind: 'sweep', job: name });
  const sweeps: Trace[] = [];
  const spared: string[] = [];
  while (run !== null) {
    if (run.ended !== 0 && !(run === sweep && hasPassed)) return narrowDown(run, search);
    sweeps.push(run.trace);
    const lost = jobsOfKind(run.trace, name).flatMap(({ injections }) => injections.flatMap(({ effect }) => effect || []));
    // An error that the library does not retry ends the job before it has run twice.
    const isComplete = hasRunTwice(name, sweeps) && !hasUnreachedEffects(name, undisturbed.trace, sweeps);
    if (lost.length === 0 || isComplete) return judgePassed(name, sweeps);
    spared.push(...lost);
    run = await runs.run({ kind: 'sweep', job: name, spared });
  }
  return stopped;
}

async function narrowDown(ownSweep: RetryRun, search: Search): Promise<Doubt | ConfirmedHarm> {
  const doubts: Doubt[] = [{ kind: 'doubt', reason: 'onlyTogether', failure: findAssertions(ownSweep)[0] }];
  for (const injection of listSuspects(ownSweep)) {
    const judgement = await tryInjection(injection, search);
    if (judgement?.kind === 'harm' || judgement === stopped || judgement?.reason === 'failsUndisturbed') return judgement;
    if (judgement !== undefined) doubts.push(judgement);
  }
  return doubts.sort((a, b) => reasonsByRank.indexOf(a.reason) - reasonsByRank.indexOf(b.reason))[0]!;
}

function judgePassed(name: string, sweeps: readonly Trace[]): Judgement {
  if (hasRunTwice(name, sweeps)) return { kind: 'passed', sweeps };
  const outcomes = sweeps.flatMap((trace) => jobsOfKind(trace, name).map(({ attempts }) => outcomeOfAttempt(trace, attempts[0]!)));
  const hasEndedAtOnce = outcomes.length > 0 && outcomes.every((outcome) => outcome === 'succeeded' || outcome === 'failed');
  return { kind: 'doubt', reason: hasEndedAtOnce ? 'notRetried' : 'notRepeated' };
}

function hasRunTwice(name: string, sweeps: readonly Trace[]): boolean {
  const jobs = sweeps.flatMap((trace) => jobsOfKind(trace, name));
  return jobs.some(({ attempts, injections }) => injections.length > 0 && attempts.length > 1);
}

/** Undefined unless all failures are of tests that have a disturbed job. Any job can have caused another failure. */
function findFailedTests(run: RetryRun): ReadonlySet<string | undefined> | undefined {
  const failed = new Set(findAssertions(run).map(({ test }) => test));
  const areDisturbed = [...failed].every((name) => run.jobs.some(({ test }) => test === name));
  return areDisturbed && run.ended !== 'timeLimit' ? failed : undefined;
}

/** Whether the sweep has disturbed this kind in all of its tests, and only other tests have failed. */
function isBesideFailures(name: string, { undisturbed, sweep }: Search): boolean {
  const failed = findFailedTests(sweep);
  const [usual, swept] = [undisturbed, sweep].map(({ jobs }) => jobs.filter(({ job }) => job === name).map(({ test }) => test));
  const isSweptInAll = usual!.every((test) => swept!.includes(test));
  return failed !== undefined && isSweptInAll && swept!.every((test) => test !== '' && !failed.has(test));
}

function listSuspects(sweep: RetryRun): readonly Injection[] {
  const failed = findFailedTests(sweep);
  const jobs = sweep.jobs.filter(({ test }) => failed?.has(test) ?? true);
  // A stall after the success repeats all effects, so it says more than one in the middle.
  const injections = jobs.flatMap((job) => job.injections).toSorted((a, b) => Number(a.step === 'stalled') - Number(b.step === 'stalled'));
  return injections.map(({ job, test, effect }) => ({ job, test, effect }));
}

/** Undefined if the command passes with it. */
async function tryInjection(injection: Injection, { runs, undisturbed }: Search): Promise<Doubt | ConfirmedHarm | undefined> {
  const single = await runs.run({ kind: 'single', ...injection });
  if (single === null) return stopped;
  if (single.ended === 0) return undefined;
  const suspected = judgeInjection(single, injection, undisturbed);
  if (suspected.kind === 'doubt') return suspected;

  const failure = suspected.assertions[0];
  const run = await runs.run({ kind: 'confirm', ...injection });
  if (run === null) return stopped;
  if (run.ended === 0) return { kind: 'doubt', reason: 'unconfirmed', failure };
  const confirmed = judgeInjection(run, injection, undisturbed);
  if (confirmed.kind === 'doubt') return { ...confirmed, failure };
  const assertions = confirmed.assertions.filter(({ id }) => suspected.assertions.some((each) => each.id === id));
  if (assertions.length === 0) return { kind: 'doubt', reason: 'unconfirmed', failure };

  const afterwards = await runs.run({ kind: 'undisturbed' });
  if (afterwards === null) return stopped;
  return afterwards.ended === 0 ? { ...confirmed, assertions, run } : { kind: 'doubt', reason: 'failsUndisturbed', failure };
}
