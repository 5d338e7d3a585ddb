// Collects the findings of all rules.

import { siteKinds } from '../../model/facts/sites.ts';
import { createIgnoreCheck } from '../../model/source/ignoreComments.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasInjections, onlyRetriesNote } from '../attempts/injections.ts';
import { threadHas } from '../coverage.ts';
import { noteUnchecked } from '../cutSearches.ts';
import { withDeclaredReasons } from '../declared.ts';
import { hasFailedAsExpected } from '../failures/expectedErrors.ts';
import { EvidenceMap } from '../findings/evidenceMap.ts';
import { threadOfEvidence } from '../findings/evidenceTime.ts';
import { compareSeverity, type Evidence, type Finding } from '../findings/finding.ts';
import type { Found, Rule } from '../findings/rule.ts';
import { type Pausable, withoutPauses } from '../pausable.ts';
import { onlyRacesNote, trialsOf } from '../trials/trials.ts';
import { isFailure, rules } from './allRules.ts';
import { withAdviceOfCause } from './consequences.ts';
import { withPresumedCall } from './presumedCalls.ts';
import { withLikelyCauses } from './read-await-write/likelyCauses.ts';
import { readAwaitWrite } from './read-await-write/rule.ts';
import { repeatedJob } from './repeated-job/rule.ts';
import { testFailed } from './test-failed/rule.ts';
import { uncaughtException } from './uncaught-exception/rule.ts';
import { unhandledRejection } from './unhandled-rejection/rule.ts';
import { atUserLine, judgeInPackage } from './userLine.ts';
import { withInputs } from './withInputs.ts';

const ruleOrder: ReadonlyMap<string, number> = new Map(rules.map(({ name }, index) => [name, index]));

/** A comparison needs the findings that a view already has. */
const known = new WeakMap<Trace, readonly Finding[]>();

/** The most important first. O(size of the trace) for each rule, once per trace. */
export function collectFindings(trace: Trace): readonly Finding[] {
  return withoutPauses(applyRules(trace));
}

/** Like {@link collectFindings}, with a pause after each rule. */
export function* applyRules(trace: Trace): Pausable<readonly Finding[]> {
  const findings = yield* runRules(trace);
  return trace.values === undefined ? findings : findings.map((finding) => withInputs(trace, finding));
}

/** Like {@link collectFindings}, without any value of `--variables`. */
export function findingsWithoutInputs(trace: Trace): readonly Finding[] {
  return withoutPauses(runRules(trace));
}

function* runRules(trace: Trace): Pausable<readonly Finding[]> {
  if (known.has(trace)) return known.get(trace)!;
  const found: Finding[] = [];
  for (const rule of rulesFor(trace)) {
    for (const each of findInCoveredThreads(trace, rule).flatMap((each) => judgeInPackage(trace, rule, each))) {
      // A problem that a rule has reduced to information needs no action.
      const isReduced = each.severity === 'information' && rule.severity !== 'information';
      const finding = {
        suggestion: isReduced ? null : rule.suggestion,
        ...atUserLine(trace, withPresumedCall(trace, each)),
        rule: each.rule ?? rule.name,
      };
      found.push(isExpectedFailure(trace, finding) ? { ...finding, severity: 'information', suggestion: null } : finding);
    }
    yield;
  }
  const kept = withoutIgnored(trace, foldSymptoms(trace, found.sort(compareRank)));
  known.set(trace, withDeclaredReasons(trace, withLikelyCauses(trace, withAdviceOfCause(trace, kept))));
  return known.get(trace)!;
}

/** Repeated requests and injected errors provoke failures and waits that the program does not have. */
function rulesFor(trace: Trace): readonly Rule[] {
  if (hasInjections(trace)) {
    noteUnchecked(trace, onlyRetriesNote);
    return [repeatedJob, testFailed, uncaughtException, unhandledRejection];
  }
  if (trialsOf(trace).length === 0) return rules;
  noteUnchecked(trace, onlyRacesNote);
  return [readAwaitWrite];
}

/** A test can expect that a thread fails. A race is about the code of that thread, so no test expects it. */
function isExpectedFailure(trace: Trace, finding: Finding): boolean {
  const threads = new Set(finding.evidence.map((row) => threadOfEvidence(trace, row)));
  return isFailure(finding) && threads.size > 0 && [...threads].every((thread) => hasFailedAsExpected(trace, thread));
}

function findInCoveredThreads(trace: Trace, { needs, find }: Rule): readonly Found[] {
  const isCovered = trace.threads.map(
    (_, thread) => !runOf(trace, thread).imported && (needs === undefined || threadHas(trace, thread, needs)),
  );
  if (!isCovered.includes(false)) return find(trace);
  if (!isCovered.includes(true)) return [];
  return find(trace)
    .map((found) => ({ ...found, evidence: found.evidence.filter((row) => isCovered[threadOfEvidence(trace, row)]) }))
    .filter(({ evidence }) => evidence.length > 0);
}

type Ranked = Pick<Finding, 'severity' | 'rule'>;

/** Sorts the most severe first, then in the order of the rules. */
export function compareRank(a: Ranked, b: Ranked): number {
  return compareSeverity(a.severity, b.severity) || ruleOrder.get(a.rule)! - ruleOrder.get(b.rule)!;
}

/** Removes the findings that comments in the source silence. O(sources + findings). */
export function withoutIgnored<Each extends Pick<Finding, 'rule' | 'location'>>(
  { sources, strings }: Trace,
  findings: readonly Each[],
): readonly Each[] {
  const comments = [];
  for (let source = 1; source < sources.count; source++) {
    const kind = sources.kind[source];
    if (siteKinds[kind] === 'ignored line' || siteKinds[kind] === 'ignored file')
      comments.push({ kind, file: strings[sources.file[source]], name: strings[sources.name[source]], line: sources.line[source] });
  }
  const checks = new Map([...Map.groupBy(comments, ({ file }) => file)].map(([file, inFile]) => [file, createIgnoreCheck(inFile)]));
  return findings.filter(({ rule, location }) => location === null || !checks.get(location.file)?.(rule, location.line));
}

type Cause = Finding & { readonly related: Finding['related'][number][] };

const maxRelated = 20;

/**
 * Folds a finding into a more important one that explains it.
 * `ranked`: the most important first. A symptom becomes a related location of its cause. O(rows of evidence).
 */
function foldSymptoms(trace: Trace, ranked: readonly (Finding & Pick<Found, 'explains'>)[]): readonly Finding[] {
  const causes = new EvidenceMap<Cause>(trace);
  const causeOf = ({ kind, index }: Evidence): Cause | undefined =>
    causes.get(kind, index) ?? (kind === 'wait' ? causes.get('task', trace.waits.task[index]) : undefined);
  const kept: Finding[] = [];
  for (const { explains = [], ...finding } of ranked) {
    const explainedBy = finding.evidence.every(causeOf) ? causeOf(finding.evidence[0]) : undefined;
    const cause = explainedBy ?? { ...finding, related: withoutRepeats(finding.related).slice(0, maxRelated) };
    if (explainedBy === undefined) kept.push(cause);
    else addSymptom(cause, finding);
    for (const { kind, index } of explains) if (causes.get(kind, index) === undefined) causes.set(kind, index, cause);
  }
  return kept;
}

function addSymptom(cause: Cause, { location, message }: Finding): void {
  if (location === null || cause.related.length >= maxRelated) return;
  const isNamed = [cause, ...cause.related].some((each) => each.location?.file === location.file && each.location.line === location.line);
  if (!isNamed) cause.related.push({ location, message });
}

function withoutRepeats(related: Finding['related']): Finding['related'] {
  return [...new Map(related.map((each) => [JSON.stringify([each.location.file, each.location.line, each.message]), each])).values()];
}
