// The result of `check`: how the run went, its findings and its critical path. Long because it declares all of `check --json`.

import { type FailedRequests, findFailedRequests } from '../../analysis/activities/failedRequests.ts';
import { declaredReasonOfLeft } from '../../analysis/declared.ts';
import { threadOfEvidence, timeOfEvidence } from '../../analysis/findings/evidenceTime.ts';
import type { Finding, Severity } from '../../analysis/findings/finding.ts';
import { handledStopOf } from '../../analysis/handles/handledStop.ts';
import type { LongWait } from '../../analysis/hangs/longWait.ts';
import { findLongWaits } from '../../analysis/hangs/longWaits.ts';
import { describeMissingSnapshots } from '../../analysis/left/describeHolders.ts';
import { checkInvariants, type InvariantResult } from '../../analysis/nodes/checkInvariants.ts';
import { type Prediction, predictLongestWaits } from '../../analysis/path/predictions.ts';
import { ruleOf } from '../../analysis/rules/allRules.ts';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import type { PartLabel } from '../../analysis/workload/partLabels.ts';
import { mainPartOf, type RunTime } from '../../analysis/workload/runTime.ts';
import { evidenceId } from '../../interchange/evidenceId.ts';
import type { RunExcerpt } from '../../model/contract/launch.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { machineNameOf, runStartOf } from '../../model/trace/runs.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Workload } from '../../protocol/workload.ts';
import { describeCpuWait } from '../../report/cpuShortage.ts';
import { describeExtent, type Extent, extentOf } from '../../report/extent.ts';
import { hasCauseOfEnding } from '../../report/headline.ts';
import { describeMainPart } from '../../report/mainPart.ts';
import { describeMemoryGrowth } from '../../report/memoryGrowth.ts';
import { missingFromAnalysis, uninstrumentedText } from '../../report/missing.ts';
import { describeOutcome } from '../../report/outcome.ts';
import { tellSimulation } from '../../report/simulatedRun.ts';
import { describeValues } from '../../report/valueTexts.ts';
import { formatDuration } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { type ComputedReport, reportComputed } from './computedReport.ts';
import { type ReportedParty, reportParty } from './cycleText.ts';
import { type IdleWait, type ReportedLeft, reportIdleWaits, reportLeft, reportOverlap } from './leftReport.ts';
import { type ReportedMeanwhile, reportMeanwhile } from './meanwhileReport.ts';
import { checkTime, type ReportedStep, type ReportedTime, reportPath } from './timeReport.ts';
import { type FailingSeverity, type Verdict, verdictOf } from './verdict.ts';

/** Fields may be added, but not removed or changed, without a new version. */
export interface CheckReport extends ComputedReport {
  readonly version: 1;
  readonly verdict: Verdict;
  /** How much of the run could be checked. Unlike the verdict, it does not depend on the findings. */
  readonly extent: Extent;
  /** Set if the trace is from another tool, so that no rule applies. */
  readonly imported?: true;
  /** Set if none of the user's files was instrumented. */
  readonly uninstrumented?: true;
  /** Set if a file of the user ran without probes because code coverage was collected. */
  readonly hasCoverage?: true;
  /** Both are set if the run was recorded with `--variables`. The note says whether the trace has any values. */
  readonly hasVariables?: true;
  readonly valuesNote?: string;
  /** Why the check is incomplete or has checked nothing; otherwise the message of the first finding, or else the outcome. */
  readonly headline: string;
  /** One sentence: how the run ended, how long it took, and where most of the time went. */
  readonly outcome: string;
  /** Only if a thread has waited long for a CPU, and the outcome does not say so. */
  readonly cpuNote?: string;
  /** The parts of the critical path, or of a server's requests. Absent if they are unknown. */
  readonly time?: ReportedTime;
  /** Only of a server, a pool or a pipeline of streams: the sums that explain it. */
  readonly workload?: Workload;
  /** The signal to stop, if the program has handled one. */
  readonly handledStop?: string;
  /** The most important first. */
  readonly findings: readonly ReportedFinding[];
  /** The requests that a server answered with an error, by route and status. The most frequent first. */
  readonly failedRequests: readonly FailedRequests[];
  /** What ran beside each failure. A failure without such a fact is not listed. It has no effect on the exit code. */
  readonly meanwhile: readonly ReportedMeanwhile[];
  /** Only if the program is running: what has waited unusually long, the most suspicious first. */
  readonly waiting?: readonly ReportedWait[];
  /** What is still there at the end, or now, the most telling first. It has no effect on the exit code. */
  readonly left: readonly ReportedLeft[];
  /** Set if a healthy run, whose `left` is empty, has left calls waiting. */
  readonly idleWaits?: readonly IdleWait[];
  /** Why `left` does not say who holds its waits. */
  readonly leftNotes: readonly string[];
  /** Two calls that have used one file at the same time, in a run that has not failed. Absent if there are none. */
  readonly overlap?: { readonly message: string; readonly place: SourceLocation | null };
  /** Empty if unknown, in a trace that was saved while the program ran, and for a server. */
  readonly criticalPath: readonly ReportedStep[];
  /** Set if `criticalPath` has only the end of the path, as for a run with very many steps. */
  readonly isPathCut?: true;
  /** How much earlier the run would end if the waits at a line were half as long. */
  readonly whatIf: readonly Prediction[];
  /** Only if the heap, or memory outside of it, has kept growing. It has no effect on the exit code. */
  readonly memoryGrowth?: string;
  /** Only with `--invariants`. */
  readonly invariants?: readonly (Pick<InvariantResult, 'name' | 'result' | 'cuts'> & { readonly message: string })[];
  /** What is missing from the trace, one text each. Problems may be missing too. */
  readonly missing: readonly string[];
}

export interface ReportedFinding {
  readonly rule: string;
  readonly severity: Severity;
  readonly message: string;
  readonly place: SourceLocation | null;
  readonly related: readonly { readonly message: string; readonly place: SourceLocation }[];
  /** Only of a deadlock: each party waits for the next one, and the last for the first. */
  readonly cycle?: readonly ReportedParty[];
  /** Set for calls that have overlapped in a database, if nothing shows harm. */
  readonly isUnproven?: true;
  /** Set if the program has declared that it causes this on purpose. */
  readonly isIntended?: true;
  readonly count: number;
  /** Only in a trace of several machines: those of the evidence. */
  readonly machines?: readonly string[];
  /** The time of the first row of evidence. `endNs` is null if it had not ended. */
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds | null;
  /** Ids of the NDJSON export. */
  readonly evidence: readonly string[];
  /** The part of the run that `count` and `evidence` refer to; undefined if it is the whole run. */
  readonly excerpt?: TimeRange;
  readonly suggestion: string | null;
}

interface ReportedWait {
  readonly message: string;
  readonly place: SourceLocation | null;
  readonly count: number;
  /** Of the oldest. */
  readonly ns: Nanoseconds;
  /** Whether it looks like a consumer, a long poll or the life of a server. */
  readonly mayBeIdle: boolean;
}

/** The critical path says nothing about a hang. */
export function isHang({ findings: [first] }: CheckReport): boolean {
  return first !== undefined && first.endNs === null && (first.rule === 'never-settled' || ruleOf(first).causes === 'hang');
}

/** Continues the title of the critical path. */
export function extentOfPath({ time, isPathCut }: CheckReport): string {
  return isPathCut && time !== undefined ? ` (only its last ${formatDuration(time.ns)})` : '';
}

const maxEvidence = 100;

/** Whether the check has neither passed nor failed. Its headline then says why, and starts each report. */
export function isUndecided({ verdict }: Pick<CheckReport, 'verdict'>): boolean {
  return verdict === 'incomplete' || verdict === 'nothing checked';
}

/** The sentences that start a report, because its findings say less than they seem to. */
export function caveatsOf(report: CheckReport): readonly string[] {
  return [...(isUndecided(report) ? [`${report.headline}.`] : []), ...report.missing.filter((text) => text === uninstrumentedText)];
}

/** For a report without findings that has passed. A trace with missing parts does not prove that there are no problems. */
export function withoutFindings(report: CheckReport): string {
  const { missing, waiting, failedRequests, invariants, handledStop, memoryGrowth } = report;
  if (failedRequests.length > 0) return 'No findings that explain the failed requests';
  if (missing.length > 0 || invariants?.some(({ result }) => result === 'unknown')) return 'No findings in the checked part';
  if (memoryGrowth !== undefined) return 'No findings that explain the growth of memory';
  if (handledStop !== undefined) return 'No findings, but the program was stopped';
  return waiting === undefined ? 'No findings' : 'No findings so far';
}

/** The results of the invariants that are not findings. */
export function invariantTexts({ invariants = [] }: CheckReport): readonly string[] {
  return invariants.filter(({ result }) => result === 'holds' || result === 'unknown').map(({ message }) => message);
}

interface CheckOptions {
  /** Set if earlier excerpts were checked too. */
  readonly checkedFromNs?: number | undefined;
  /**
   * For the report of `run`, which prints no prediction, and of the path only what has taken much of the run. That leaves `whatIf` and
   * `criticalPath` empty.
   */
  readonly isBrief?: boolean;
}

/** `damage`: why a part of the trace could not be read; null if all of it was. */
export function createCheckReport(trace: Trace, damage: string | null, { checkedFromNs, isBrief = false }: CheckOptions = {}): CheckReport {
  const { excerpt } = trace.header;
  const { run, time, workload } = checkTime(trace, isBrief);
  const [first] = run.path;
  const stop = handledStopOf(trace);
  const outcome = isSimulated(trace.header) ? tellSimulation(trace) : describeOutcome(trace.header, stop, clauseOnTime(trace, run));
  const cpuNote = describeCpuWait(trace, outcome);
  const valuesNote = describeValues(trace);
  const memoryGrowth = describeMemoryGrowth(trace);
  const findings = [...reportFindings(trace).values()];
  const invariants = checkInvariants(trace).map(({ name, result, cuts, message }) => ({
    name,
    result,
    cuts,
    message: translateText(message),
  }));
  // An imported trace has states of nodes, so its invariants can be checked.
  const extent = trace.header.imported && invariants.length > 0 ? 'checked' : extentOf(trace, damage !== null);
  const coverage = trace.header.hasCoverage && { hasCoverage: trace.header.hasCoverage };
  return {
    version: 1,
    ...judge({ extent, outcome, ...coverage }, findings, 'error'),
    extent,
    ...(valuesNote !== null && { hasVariables: true, valuesNote }),
    ...(trace.header.isUninstrumented && { uninstrumented: true }),
    ...coverage,
    outcome,
    ...(cpuNote !== undefined && { cpuNote }),
    ...(workload !== null && { workload }),
    ...(stop !== null && { handledStop: stop.signal }),
    findings,
    failedRequests: findFailedRequests(trace),
    meanwhile: reportMeanwhile(trace),
    ...(trace.header.isRunning && { waiting: findLongWaits(trace).map(reportWait) }),
    left: reportLeft(trace),
    ...reportIdleWaits(trace),
    ...reportOverlap(trace),
    ...(time !== null && { time }),
    criticalPath: isBrief ? [] : reportPath(run),
    ...(first !== undefined && first.startNs > runStartOf(trace, first.thread) && { isPathCut: true }),
    ...(trace.header.imported && { imported: true }),
    whatIf: isBrief
      ? []
      : predictLongestWaits(
          trace,
          run.parts.filter(({ longest }) => longest.row?.kind === 'wait'),
        ),
    ...reportComputed(trace, run.path.length > 0 ? run.path : null),
    ...(memoryGrowth !== null && { memoryGrowth }),
    ...(invariants.length > 0 && { invariants }),
    missing: missingFromAnalysis(trace, damage, excerpt === null ? [] : uncheckedTexts(excerpt, checkedFromNs)),
    leftNotes: describeMissingSnapshots(trace)
      .concat(declaredReasonOfLeft(trace) ?? [])
      .map(translateText),
  };
}

/** Null if a finding explains the ending or a wrong result. A wait that was over does not say why a program still ran when it was killed. */
function clauseOnTime(trace: Trace, run: RunTime): string | null {
  const { ended, durationNs } = trace.header;
  const findings = collectFindings(trace);
  const hasWrongResult = findings.some((finding) => finding.severity === 'error' && ruleOf(finding).isAboutOrder);
  if (hasWrongResult || hasCauseOfEnding(trace, findings)) return null;
  const main = mainPartOf(trace, run.parts, durationNs);
  const isKilledAfterWait = ended?.signal && main?.longest.row?.kind === 'wait' && lastWaitOf(run)?.id !== main.id;
  return isKilledAfterWait ? null : describeMainPart(trace, run, durationNs);
}

function lastWaitOf(run: RunTime): PartLabel | undefined {
  let last: PartLabel | undefined;
  for (const { step, label } of run) if (step.what === 'waited') last = label;
  return last;
}

function reportWait({ message, location, count, ns, mayBeIdle }: LongWait): ReportedWait {
  return { message: translateText(message), place: location, count, ns: Math.round(ns), mayBeIdle };
}

export function withFindings(report: CheckReport, findings: readonly ReportedFinding[], failOn: FailingSeverity = 'error'): CheckReport {
  return { ...report, ...judge(report, findings, failOn), findings };
}

function judge(
  report: Pick<CheckReport, 'extent' | 'outcome' | 'hasCoverage'>,
  findings: readonly ReportedFinding[],
  failOn: FailingSeverity,
): Pick<CheckReport, 'verdict' | 'headline'> {
  const { extent, outcome } = report;
  const verdict = verdictOf(extent, findings, failOn);
  if (verdict !== 'failed' && extent !== 'checked') return { verdict, headline: describeExtent(extent, report) };
  return { verdict, headline: findings[0]?.message ?? outcome };
}

function uncheckedTexts({ fromNs, toNs, runNs }: RunExcerpt, checkedFromNs = fromNs): readonly string[] {
  const describe = (startNs: number, endNs: number): readonly string[] =>
    startNs < endNs
      ? [`The part from ${formatDuration(startNs)} to ${formatDuration(endNs)} was not checked. Choose it with --from and --to.`]
      : [];
  return [...describe(0, Math.min(checkedFromNs, runNs)), ...describe(toNs, runNs)];
}

/** By the id of the finding, the most important first. */
export function reportFindings(trace: Trace): ReadonlyMap<string, ReportedFinding> {
  return new Map(collectFindings(trace).map((finding) => [finding.id, reportFinding(trace, finding)]));
}

function reportFinding(
  trace: Trace,
  { rule, severity, message, location, related, cycle, count, evidence, suggestion, isUnproven, isIntended }: Finding,
): ReportedFinding {
  const { excerpt } = trace.header;
  const [startNs, endNs] = timeOfEvidence(trace, evidence[0]!);
  const machines = [...new Set(evidence.slice(0, maxEvidence).flatMap((row) => machineNameOf(trace, threadOfEvidence(trace, row)) || []))];
  return {
    rule,
    severity,
    message: translateText(message),
    place: location,
    related: related.map((each) => ({ message: translateText(each.message), place: each.location })),
    ...(cycle && { cycle: cycle.map(reportParty) }),
    ...(isUnproven && { isUnproven }),
    ...(isIntended && { isIntended }),
    count,
    ...(machines.length > 0 && { machines }),
    startNs: Math.round(startNs),
    endNs: Number.isNaN(endNs) ? null : Math.round(endNs),
    evidence: evidence.slice(0, maxEvidence).map((row) => evidenceId(trace, row)),
    ...(excerpt === null ? {} : { excerpt: { fromNs: excerpt.fromNs, toNs: excerpt.toNs } }),
    suggestion: suggestion === null ? null : translateText(suggestion),
  };
}
