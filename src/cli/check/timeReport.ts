// The fields of a check that say where the time went.

import { isServer } from '../../analysis/path/endsArbitrarily.ts';
import { mayExplainRun } from '../../analysis/path/mayExplainRun.ts';
import type { PathStep } from '../../analysis/path/pathSteps.ts';
import { withoutPauses } from '../../analysis/pausable.ts';
import type { PartKind, PartLabel } from '../../analysis/workload/partLabels.ts';
import { type RequestTime, timeOfRequests } from '../../analysis/workload/requestTime.ts';
import { type LabeledStep, mainPartOf, RunTime, timeOfRun } from '../../analysis/workload/runTime.ts';
import type { TimePart } from '../../analysis/workload/timeParts.ts';
import { type OffCpu, sumOfTimes, type Timed, totalTime } from '../../model/trace/offCpu.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Workload } from '../../protocol/workload.ts';
import { labelOfPart } from '../../report/mainPart.ts';
import { describeServerLoad, describeWorkload } from '../../report/workload.ts';
import { translateText } from '../../text/translate.ts';

interface ReportedPart {
  readonly kind: PartKind;
  readonly label: string;
  readonly place: SourceLocation | null;
  readonly ns: Nanoseconds;
}

export interface ReportedTime {
  /** Whether the parts are those of the critical path, or of all answered requests, jobs and handlers. */
  readonly of: 'run' | 'requests';
  /** The sum of all parts. */
  readonly ns: Nanoseconds;
  /** The part that the report names first; null if none explains the run. */
  readonly main: ReportedPart | null;
  /** The largest ones first. */
  readonly parts: readonly ReportedPart[];
}

export interface ReportedStep extends OffCpu {
  readonly what: PathStep['what'];
  readonly kind: PartKind;
  readonly name: string;
  readonly place: SourceLocation | null;
  readonly ns: Nanoseconds;
  /** What its name does not say, such as the command of a service, the reason of a back-off, or the package that ran. */
  readonly detail?: string;
  /** The loop in which the step lies, if it is unknown what has ended that loop. */
  readonly unknownLoop?: SourceLocation;
}

interface CheckedTime {
  readonly run: RunTime;
  readonly time: ReportedTime | null;
  readonly workload: Workload | null;
}

/** With more, the sums of a server's requests would delay the shell by over 0.1 s. */
const maxBriefSlices = 100_000;
const maxParts = 100;
/** A step is short if it takes less than this share of the path. */
const minStepShare = 1 / 1000;

/** `isBrief`: the report prints only the largest part. */
export function checkTime(trace: Trace, isBrief: boolean): CheckedTime {
  const run = isBrief && !mayExplainRun(trace) ? new RunTime(trace) : withoutPauses(timeOfRun(trace));
  const ofRun = reportTime(trace, 'run', run.parts, mainPartOf(trace, run.parts, trace.header.durationNs));
  if (!isServer(trace)) return { run, time: ofRun, workload: describeWorkload(trace, null) };
  if (isBrief && trace.slices.count > maxBriefSlices)
    return { run, time: ofRun, workload: describeServerLoad(trace) ?? describeWorkload(trace, null) };

  const requests: RequestTime = withoutPauses(timeOfRequests(trace));
  const ofRequests = reportTime(trace, 'requests', requests.parts, requests.parts[0]);
  return { run, time: ofRun ?? ofRequests, workload: describeWorkload(trace, requests) };
}

function reportTime(trace: Trace, of: ReportedTime['of'], parts: readonly TimePart[], main: TimePart | undefined): ReportedTime | null {
  if (parts.length === 0) return null;
  const report = (part: TimePart): ReportedPart => ({
    kind: part.kind,
    label: labelOfPart(trace, part),
    place: part.location,
    ns: Math.round(part.ns),
  });
  return {
    of,
    ns: Math.round(totalTime(parts)),
    main: main === undefined ? null : report(main),
    parts: parts.slice(0, maxParts).map(report),
  };
}

interface JoinedSteps {
  readonly first: LabeledStep;
  time: Timed;
}

/**
 * In order of time. Short steps with the same label are joined until the next long step after which their sum is long. A sum that stays
 * short is added to the last entry with its label, so that the total of that label is exact, and is dropped if there is none.
 */
export function reportPath(run: RunTime): readonly ReportedStep[] {
  const minNs = run.path.durationNs * minStepShare;
  const entries: JoinedSteps[] = [];
  const short = new Map<PartLabel, JoinedSteps>();
  const takeLongSums = (): void => {
    for (const [label, sum] of short) if (sum.time.ns >= minNs && short.delete(label)) entries.push(sum);
  };
  for (const step of run) {
    const time = { ...step.offCpu, ns: step.toNs - step.fromNs };
    const sum = short.get(step.label);
    if (time.ns >= minNs) {
      takeLongSums();
      entries.push({ first: step, time });
    } else if (sum === undefined) short.set(step.label, { first: step, time });
    else sum.time = sumOfTimes([sum.time, time]);
  }
  takeLongSums();

  const lastByLabel = new Map(entries.map((entry) => [entry.first.label, entry]));
  for (const [label, rest] of short) {
    const last = lastByLabel.get(label);
    if (last !== undefined) last.time = sumOfTimes([last.time, rest.time]);
  }
  return entries.map(reportStep);
}

function reportStep({ first: { step, label }, time }: JoinedSteps): ReportedStep {
  const { ns, cpuWaitNs, blockedNs, offCpuNs } = time;
  const isOwnCode = label.kind === 'run' || label.kind === 'blockingCall';
  const busyCode = label.kind === 'blocked' ? label.name : '';
  const detail = label.reason === undefined ? busyCode || label.detail : translateText(label.reason);
  return {
    what: step.what,
    kind: label.kind,
    name: (isOwnCode && label.name) || step.name,
    place: isOwnCode ? label.location : step.location,
    ns: Math.round(ns),
    ...(cpuWaitNs && { cpuWaitNs: Math.round(cpuWaitNs) }),
    ...(blockedNs && { blockedNs: Math.round(blockedNs) }),
    ...(offCpuNs && { offCpuNs: Math.round(offCpuNs) }),
    ...(detail && { detail }),
    ...(step.unknownLoop && { unknownLoop: step.unknownLoop }),
  };
}
