// Chooses the one next step of a run from its evidence.
//
// Following the steps always ends. A question or a search is a last step, and each new recording adds a detail that the trace lacks. A
// trace with values leads only to questions.

import { hasConcurrentCalls } from '../analysis/attribution/concurrentCalls.ts';
import { packageAt, packageOfWait } from '../analysis/beneath/workBeneath.ts';
import type { Finding } from '../analysis/findings/finding.ts';
import { historiesAtLine } from '../analysis/left/describeHistory.ts';
import { findLeft } from '../analysis/left/findLeft.ts';
import { failuresOf, isOwnUse } from '../analysis/meanwhile/failures.ts';
import { findLeftSettings } from '../analysis/meanwhile/leftSettings.ts';
import { meanwhileOf } from '../analysis/meanwhile/meanwhile.ts';
import { objectsSeemToExchange } from '../analysis/nodes/exchangeSigns.ts';
import { findLikelyValues } from '../analysis/nodes/likelyValues.ts';
import { observationsOf } from '../analysis/observations.ts';
import { isSameLine } from '../analysis/races/raceFindings.ts';
import { ruleOf } from '../analysis/rules/allRules.ts';
import { hasCpuSamples } from '../analysis/time/cpuSamples.ts';
import { valueLogOf } from '../analysis/values/valueLog.ts';
import { clusterOf } from '../model/contract/cluster.ts';
import { isSimulated } from '../model/stored/machine.ts';
import { optionsFor } from '../model/trace/likelyValues.ts';
import { type SourceLocation, shortLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isInPackageFolder } from '../model/userCode.ts';
import type { Detail, NextStep } from '../protocol/nextStep.ts';
import { t } from '../text/translate.ts';
import { endingOf } from './ending.ts';
import { hasFailed } from './headline.ts';
import { askAboutValues } from './nextQuestion.ts';
import { findOverlap } from './overlap.ts';

/** What the caller knows already, because it costs a pass over the trace or depends on the user's options. */
export interface Evidence {
  /** Without those that the user ignores. */
  readonly findings: readonly Finding[];
  readonly hasUnnamedTime: boolean;
  readonly hasGrowingMemory: boolean;
  /** Whether a search could start the program as this run did. */
  readonly canExplore: boolean;
}

/** Null if the run has nothing to show, or if its report is the answer. */
export function chooseNextStep(trace: Trace, evidence: Evidence): NextStep | null {
  const { hasVariables, isUninstrumented, imported } = trace.header;
  const log = valueLogOf(trace);
  if (log !== null) return askAboutValues(log, evidence.findings, evidence.hasGrowingMemory);
  if (hasVariables || isUninstrumented || imported) return null;

  // Only `--deep` says what has allocated a growing heap.
  if (evidence.hasGrowingMemory) return record('deep');
  if (canSearchRetries(trace, evidence)) return { kind: 'retry' };
  if (hasFailure(trace, evidence.findings)) return stepForFailure(trace, evidence);
  const overlap = stepForOverlap(trace, evidence);
  if (overlap !== null) return overlap;
  if (evidence.hasUnnamedTime) return record('profile');
  return stepForCluster(trace) ?? stepForWarning(trace, evidence.findings);
}

function record(detail: Detail, options: readonly string[] = [`--${detail}`]): NextStep {
  return { kind: 'record', detail, options };
}

function hasFailure(trace: Trace, findings: readonly Finding[]): boolean {
  const hasError = findings.some(({ severity, isIntended }) => severity === 'error' && !isIntended);
  return hasFailed(trace) || hasError || hasSymptom(trace, findings);
}

/** Whether one of the findings says that something has failed or hangs, and not why. */
function hasSymptom(trace: Trace, findings: readonly Finding[]): boolean {
  const ids = new Set(findings.map(({ id }) => id));
  return failuresOf(trace).some(({ finding }) => finding !== undefined && ids.has(finding.id));
}

function stepForFailure(trace: Trace, evidence: Evidence): NextStep | null {
  if (evidence.findings.some(({ cycle, severity }) => cycle !== undefined && severity === 'error')) return null;

  // The clock of a search stands still while code computes, and a recording of values checks no stalls.
  const facts = meanwhileOf(trace)[0]?.facts ?? [];
  if (facts.some(({ kind }) => kind === 'stall')) return hasUnnamedStall(trace, evidence) ? record('profile') : null;

  const met = facts[0]?.location ?? placeOfRace(evidence.findings);
  // A search would say that a program passes which does not check its wrong result.
  const canExplore = evidence.canExplore && (hasFailed(trace) || hasSymptom(trace, evidence.findings));
  if (met !== null && isLeftSetting(trace, met)) return { kind: 'history', location: met };
  if (met !== null) return stepForMeeting(trace, { ...evidence, canExplore }, met);

  const errors = evidence.findings.filter(({ severity }) => severity === 'error');
  const diagram = errors.length === 0 ? stepForCluster(trace) : null;
  if (diagram !== null) return diagram;
  if (endsInPackage(trace, evidence.findings)) return record('deep');

  return evidence.findings.some((finding) => namesCause(trace, finding)) ? null : stepForUnknownCause(trace, evidence);
}

/** Values would add nothing to such a finding. A test that has failed, or code that is slow, is no cause. */
function namesCause(trace: Trace, finding: Finding): boolean {
  const needsAction = finding.severity !== 'information' && !finding.isIntended;
  return needsAction && !ruleOf(finding).isAboutTime && !hasSymptom(trace, [finding]);
}

function stepForUnknownCause(trace: Trace, evidence: Evidence): NextStep {
  if (hasReadTooEarly(trace) && canSearch(trace, evidence)) return { kind: 'explore' };
  const hasOnlyExitCode = hasFailed(trace) && evidence.findings.every(({ severity }) => severity === 'information');
  if (!hasOnlyExitCode || !hasConcurrentCalls(trace)) return record('variables');
  // The calls have shared nothing that this trace shows. What they share inside of a package, only `--deep` records.
  if (awaitsPackage(trace)) return record('deep');
  return canSearch(trace, evidence) ? { kind: 'explore' } : record('variables');
}

/** Whether a call has thrown after it read a field that concurrent code assigns, but had not assigned yet. */
function hasReadTooEarly(trace: Trace): boolean {
  const uses = observationsOf(trace, 'fieldUsed');
  const failed = new Set(failuresOf(trace).flatMap(({ task, isHang }) => (isHang ? [] : task)));
  const written = new Set(uses.flatMap(({ isWrite, place }) => (isWrite ? place : [])));
  return uses.some(({ task, place }) => failed.has(task) && !written.has(place)) && hasConcurrentCalls(trace);
}

function awaitsPackage(trace: Trace): boolean {
  for (let wait = 0; wait < trace.waits.count; wait++) if (packageOfWait(trace, wait) !== '') return true;
  return false;
}

function hasUnnamedStall(trace: Trace, { findings, hasUnnamedTime }: Evidence): boolean {
  const stalls = findings.filter(({ rule }) => rule === 'event-loop-blocked');
  const isUnnamed = ({ location }: Finding): boolean => location === null || isInPackageFolder(location.file);
  return !hasCpuSamples(trace) && (hasUnnamedTime || stalls.some(isUnnamed));
}

/** A search sees callbacks and their order, but not which connection has a setting. */
function isLeftSetting(trace: Trace, location: SourceLocation): boolean {
  const first = JSON.stringify(meanwhileOf(trace)[0]?.failure);
  const failure = failuresOf(trace).find(({ message }) => JSON.stringify(message) === first);
  if (failure === undefined) return false;
  const settings = findLeftSettings(trace, (use) => use.startNs <= failure.endNs && isOwnUse(trace, failure, use));
  return settings.some((fact) => isSameLine(location, fact.location));
}

function placeOfRace(findings: readonly Finding[]): SourceLocation | null {
  return findings.find((each) => ruleOf(each).isAboutOrder && !each.isIntended)?.location ?? null;
}

/** For concurrent calls that have used the same data at a line. */
function stepForMeeting(trace: Trace, evidence: Evidence, location: SourceLocation): NextStep {
  if (canSearch(trace, evidence)) return { kind: 'explore' };
  // The history of a field has no values.
  const hasHistory = historiesAtLine(trace, (each) => isSameLine(each, location)).things.some(({ kind }) => kind !== 'field');
  return hasHistory ? { kind: 'history', location } : record('variables');
}

/** A search needs a program that ends by itself. */
function canSearch({ header }: Trace, { canExplore }: Evidence): boolean {
  const ending = endingOf(header.ended);
  const hasEndedByItself = (ending === 'succeeded' || ending === 'failed') && header.stoppedNs === undefined;
  return canExplore && hasEndedByItself && !isSimulated(header) && clusterOf(header.command) === null;
}

/** That search needs a command that passes. */
function canSearchRetries(trace: Trace, evidence: Evidence): boolean {
  const { findings } = evidence;
  const hasPassed = !hasFailed(trace) && findings.every(({ severity }) => severity !== 'error');
  return hasPassed && findings.some(({ hasRepeats }) => hasRepeats) && canSearch(trace, evidence);
}

function stepForOverlap(trace: Trace, evidence: Evidence): NextStep | null {
  const races = evidence.findings.filter((each) => ruleOf(each).isAboutOrder && !each.isIntended);
  const proven = placeOfRace(races.filter(({ isUnproven }) => !isUnproven));
  if (proven !== null) return stepForMeeting(trace, evidence, proven);

  const location = placeOfRace(races) ?? findOverlap(trace)?.place ?? null;
  if (location === null) return null;
  const reason = t('Calls overlapped on shared data at {0}. Whether that can do harm is unknown.', shortLocation(location));
  const folders = races[0]?.foldersToInclude ?? [];
  const included = folders.flatMap((folder) => ['--include', folder]);
  return { ...(folders.length > 0 ? record('include', included) : stepForMeeting(trace, evidence, location)), reason };
}

function stepForCluster(trace: Trace): NextStep | null {
  if (trace.header.instances === undefined && objectsSeemToExchange(trace)) return record('instances', ['--instances', 'auto']);
  const options = optionsFor(findLikelyValues(trace).filter(({ isLikely }) => isLikely));
  return options.length > 0 ? record('values', options) : null;
}

/** A finding in the user's code is its own answer. */
function stepForWarning(trace: Trace, findings: readonly Finding[]): NextStep | null {
  const [first] = findings;
  return first !== undefined && !first.isIntended && endsInPackage(trace, findings) ? record('deep') : null;
}

/** Whether the first problem is in a package, or at a call of one. */
function endsInPackage(trace: Trace, [finding]: readonly Finding[]): boolean {
  // A race is between the user's own calls, whichever package keeps their data. The probes of `--deep` distort times.
  if (finding !== undefined && (ruleOf(finding).isAboutOrder || ruleOf(finding).isAboutTime)) return false;
  // The error of a failed assertion is created in the test runner.
  if (finding?.rule === 'test-failed') return false;
  const first = finding ?? findLeft(trace).find(({ isUnusual }) => isUnusual);
  if (first === undefined) return false;
  return packageAt(trace, first.location) !== '' || first.related.some(({ location }) => isInPackageFolder(location.file));
}
