// The search of `explore --retry`: runs the command undisturbed, sweeps all jobs, and gives each kind its verdict.

import { ownLineOf } from '../../../analysis/attempts/effectLines.ts';
import { listJobKinds } from '../../../analysis/attempts/jobKinds.ts';
import { findRepeats } from '../../../analysis/attempts/repeats.ts';
import { findUndisturbedEffects, jobsOfKind, type TracedEffect } from '../../../analysis/attempts/sweptEffects.ts';
import { shownOutput } from '../../../explore/run.ts';
import { prepareOutputPath, saveTrace } from '../../../host/explore/savedFailure.ts';
import { ScheduledCommand } from '../../../host/explore/scheduledCommand.ts';
import { type JobVerdict, type PlacedSentence, type RetryReport, uncheckedJobs } from '../../../model/schedule/retryReport.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { missingFromAnalysis } from '../../../report/missing.ts';
import { translateText } from '../../../text/translate.ts';
import { type ReportedFinding, reportFindings } from '../../check/checkReport.ts';
import type { Installation } from '../../installation.ts';
import { reportGuardedRuns } from '../guardedRuns.ts';
import { Saving } from '../saving.ts';
import { describeEnding } from './failedAssertions.ts';
import type { Doubt, Harm } from './judgeInjection.ts';
import { type Judgement, judgeJob } from './judgeJob.ts';
import { type RetryRequest, type RetryRun, RetryRuns } from './retryRuns.ts';

export interface RetryResult extends RetryReport {
  /** One for each unsafe job. Its evidence is in the trace of that job. */
  readonly findings: readonly ReportedFinding[];
}

const keptOutput = 2000;
const onlyLastPart = 'The run has too many records, so the jobs before its last part have no verdict. Select fewer tests.';

/** Null if the signal has aborted during the first run. @throws HostError */
export async function searchRetries(request: RetryRequest, { preload, scheduler }: Installation): Promise<RetryResult | null> {
  const path = prepareOutputPath('trace', request.cwd, request.out, request.command[0]);
  const command = new ScheduledCommand({ ...request, preload, scheduler });
  try {
    const runs = new RetryRuns(command, request);
    const undisturbed = await runs.run({ kind: 'undisturbed' });
    if (undisturbed === null) return null;
    const verdicts = new Verdicts(path);
    const hasPassed = undisturbed.ended === 0;
    if (hasPassed) for await (const [name, judgement] of judgeJobs(runs, undisturbed)) verdicts.add(name, judgement);
    return {
      version: 1,
      jobs: verdicts.jobs,
      findings: verdicts.findings,
      runs: runs.count,
      ...(!hasPassed && {
        undisturbedFailure: { ending: `it ${describeEnding(undisturbed)}`, output: shownOutput(undisturbed.output, keptOutput) },
      }),
      ...reportGuardedRuns(command, request),
      missing: missingFromAnalysis(undisturbed.trace, null, undisturbed.trace.header.excerpt === null ? [] : [onlyLastPart]),
      isCanceled: request.signal.aborted,
      unsaved: verdicts.saving.problem,
    };
  } finally {
    await command.dispose();
  }
}

async function* judgeJobs(runs: RetryRuns, undisturbed: RetryRun): AsyncGenerator<readonly [name: string, judgement: Judgement]> {
  const kinds = listJobKinds(undisturbed.trace);
  const sweep = kinds.some(({ obstacle }) => obstacle === undefined) ? await runs.run({ kind: 'sweep' }) : null;
  for (const { name, obstacle } of kinds) {
    const canJudge = obstacle === undefined && sweep !== null;
    yield [name, canJudge ? await judgeJob(name, { runs, undisturbed, sweep }) : { kind: 'doubt', reason: obstacle ?? 'stopped' }];
  }
}

class Verdicts {
  readonly jobs: JobVerdict[] = [];
  readonly findings: ReportedFinding[] = [];
  readonly saving = new Saving();
  /** For the trace of the first unsafe job. The further ones get a number. */
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  add(name: string, judgement: Judgement): void {
    if (judgement.kind === 'doubt') this.jobs.push(uncheckedVerdict(name, judgement));
    else if (judgement.kind === 'harm') this.#addUnsafe(name, judgement, judgement.run);
    else this.jobs.push(passedVerdict(name, judgement.sweeps));
  }

  #addUnsafe(name: string, { lost, change, assertions }: Harm, run: RetryRun): void {
    const number = this.findings.length + 1;
    const path = number === 1 ? this.#path : this.#path.replace(/(?:\.ctrace)?$/, `-${number}.ctrace`);
    const isSaved = this.saving.save(path, () => saveTrace(run.path, path));
    const story = [lost, change, assertions[0]!].map(sentenceOf);
    this.jobs.push({
      name,
      verdict: 'unsafe',
      reason: null,
      repeats: listRepeats(name, [run.trace]),
      story,
      ...(isSaved && { trace: path }),
    });

    const [injected] = reportFindings(run.trace).values();
    const related = story.flatMap(({ message, place }) => (place === null ? [] : [{ message, place }]));
    const message = story.map((sentence) => sentence.message).join(' ');
    this.findings.push({ ...injected!, rule: 'repeated-job', severity: 'error', message, place: change.place, related, suggestion: null });
  }
}

function passedVerdict(name: string, sweeps: readonly Trace[]): JobVerdict {
  const injections = sweeps.flatMap((trace) => jobsOfKind(trace, name).flatMap((job) => job.injections)).length;
  const undisturbed = findUndisturbedEffects(name, sweeps).map(describeEffect);
  return { name, verdict: 'no failure', reason: null, injections, undisturbed, repeats: listRepeats(name, sweeps), story: [] };
}

function describeEffect({ trace, effect: { name, lines } }: TracedEffect): PlacedSentence {
  return { message: translateText(translatableText('{0}', name)), place: ownLineOf(trace, lines) };
}

function uncheckedVerdict(name: string, { reason, failure }: Doubt): JobVerdict {
  const story = failure === undefined ? [] : [sentenceOf(failure)];
  return { name, verdict: 'not checked', reason: translateText(uncheckedJobs[reason]), reasonCode: reason, repeats: [], story };
}

function sentenceOf({ message, place }: PlacedSentence): PlacedSentence {
  return { message: message.replaceAll(/\s+/g, ' ').trim(), place };
}

/** Each effect once, although several tests can run the job. */
function listRepeats(name: string, traces: readonly Trace[]): readonly PlacedSentence[] {
  const repeats = traces.flatMap((trace) =>
    jobsOfKind(trace, name).flatMap(({ attempts }) => findRepeats(trace, attempts).map(({ effect }) => ({ trace, effect }))),
  );
  return Array.from(Map.groupBy(repeats, ({ effect }) => effect.key).values(), ([first]) => describeEffect(first!));
}
