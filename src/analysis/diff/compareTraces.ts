// Compares two runs of a program. See "Comparing runs" in src/analysis/README.md.

import { isSimulated } from '../../model/stored/machine.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { hasImported } from '../../model/trace/runs.ts';
import { baseName, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { traceHas } from '../coverage.ts';
import type { Finding } from '../findings/finding.ts';
import { compareRank, findingsWithoutInputs } from '../rules/collectFindings.ts';
import { type ChangedTest, findChangedTests, isDuring, nearestIn, timeOfTest } from './changedTests.ts';
import { collectSteps, hasMessageNames, maxSteps } from './collectSteps.ts';
import { type CommandSwap, differenceOf, findCommandSwaps } from './compareCommands.ts';
import { compareCounts, hasUnmatchedNamesakes } from './compareCounts.ts';
import { type ChangeOfFailures, findChangeOfFailedCalls, findChangeOfFailures } from './compareFailures.ts';
import { type ComparedOperation, compareOperations } from './compareOperations.ts';
import { compareOrder } from './compareOrder.ts';
import { compareOutcomes, compareRaces } from './compareOutcomes.ts';
import { compareOutputs } from './compareOutputs.ts';
import type { Difference } from './difference.ts';
import { isUnchanged, sharedPathOf } from './editedFiles.ts';
import { Identities } from './identities.ts';
import { matchSources } from './matchSources.ts';
import type { ComparedTrace, Divergence, Run, RunStep } from './step.ts';
import { matchSteps, StepRows } from './stepRows.ts';

export interface Comparison {
  /** One or two sentences, which say nothing about time. */
  readonly headline: TranslatableText;
  /** What comes before any time. `outcome` includes errors, and the order that a search has chosen. Null if the results agree. */
  readonly otherResult: 'outcome' | 'output' | null;
  /** Whether the headline says that something has failed more often in one run. */
  readonly hasOtherFailures: boolean;
  /** Whether the runs differ in more than durations, output, warnings and advice. */
  readonly hasDiverged: boolean;
  readonly operations: readonly ComparedOperation[];
  /** The lines of output first, and then the most likely cause. */
  readonly differences: readonly Difference[];
  /** The first lines that differ only in a timestamp, a pid or a port. */
  readonly folded: readonly Difference[];
  /** The number of further differences. */
  readonly omitted: number;
  /** What could not be compared. */
  readonly missing: readonly TranslatableText[];
}

/** In each part of the list. */
const maxListed = 50;
/** Lines of output come first, and must not push their cause far down. */
const maxOutputs = 20;
/** This many divergences come before the findings, even if they are common. */
const minLeading = 3;

/** O(size of the traces × its logarithm). */
export function compareTraces(first: ComparedTrace, second: ComparedTrace, ignoredRules: readonly string[] = []): Comparison {
  if (hasImported(first.trace) || hasImported(second.trace)) {
    const headline = translatableText('Nothing was compared, because a trace is imported.');
    return {
      headline,
      otherResult: null,
      hasOtherFailures: false,
      hasDiverged: false,
      operations: [],
      differences: [],
      folded: [],
      omitted: 0,
      missing: [translatableText('An imported trace has no tasks to match.')],
    };
  }
  // First, so that the rules don't need their memory on top of the steps.
  const found = { A: findingsWithoutInputs(first.trace), B: findingsWithoutInputs(second.trace) };
  const identities = new Identities(first.trace, second.trace);
  const [a, b] = alignRuns(first, second, identities);
  const missing = describeMissing(a, b);
  const tests = findChangedTests(a, b);
  const divergences = findDivergences(a, b, tests, missing.length === 0);
  const findings = compareFindings(a, b, found, identities).filter(({ finding }) => !ignoredRules.includes(finding.rule));
  const { leading = [], common = [] } = Object.groupBy(divergences, ({ isCommon }, at) =>
    isCommon && at >= minLeading ? 'common' : 'leading',
  );
  const result = compareResults(a, b, tests);
  const swaps = missing.length === 0 ? swapsOfCommands(a, b, result !== null) : [];
  const { outputs, folded } = compareOutputs(a, b, missing.length === 0);
  const operations = compareOperations({ A: a, B: b });
  const lists = [swaps.slice(0, minLeading).map(differenceOf), leading, findings.slice(0, maxListed).map(describeFinding), common];
  const listed = lists.flatMap((list) =>
    list.slice(0, maxListed).map(({ kind, message, count, places }) => ({ kind, message, count, places })),
  );
  const hasOtherError = findings.some(({ finding }) => finding.severity === 'error');
  const outcome = describeOutcome(result, findOtherFailures(operations, missing.length === 0), tests);
  const hasDiverged = outcome !== null || divergences.length + swaps.length > 0 || hasOtherError;
  const isOrderChosen = hasDiverged && [first, second].some((run) => run.isOfSearch || isSimulated(run.trace.header));
  const hasOtherEnd = divergences.some(({ kind }) => kind === 'outcome' || kind === 'race');
  const hasOtherOutcome = outcome !== null || hasOtherError || hasOtherEnd || isOrderChosen;
  const otherOutput = outputs.length > 0 ? 'output' : null;
  const otherResult = hasOtherOutcome ? 'outcome' : otherOutput;
  const isAllMatched = missing.length === 0 && !hasDiverged && !hasUnmatchedNamesakes(a, b);
  return {
    headline: outcome ?? describeBehavior(otherResult, hasDiverged, isAllMatched),
    otherResult,
    hasOtherFailures: outcome !== null,
    hasDiverged,
    operations,
    differences: [...outputs.slice(0, maxOutputs), ...listed],
    folded: folded.slice(0, maxOutputs),
    omitted: lists.flat().length - listed.length + Math.max(0, findings.length - maxListed) + Math.max(0, outputs.length - maxOutputs),
    missing,
  };
}

/** Commands that only overlap in one run are listed only if the runs have different results. */
function swapsOfCommands(a: Run, b: Run, hasOtherResult: boolean): readonly CommandSwap[] {
  const inB = findCommandSwaps(a, b);
  const inA = findCommandSwaps(b, a).filter(({ isReversed }) => !isReversed);
  return [...inB, ...inA].filter(({ isReversed }) => isReversed || hasOtherResult);
}

function alignRuns(first: ComparedTrace, second: ComparedTrace, identities: Identities): readonly [Run, Run] {
  const sites = matchSources(first.trace, second.trace);
  const a = new StepRows({ name: 'A', ...first, sites: sites[0] });
  const b = new StepRows({ name: 'B', ...second, sites: sites[1] });
  const usesNames = hasMessageNames(first.trace) && hasMessageNames(second.trace);
  collectSteps(a, identities, usesNames);
  collectSteps(b, identities, usesNames);
  identities.releaseCounters();
  matchSteps(a, b, identities.end);
  return [a.run, b.run];
}

function compareResults(a: Run, b: Run, [test]: readonly ChangedTest[]): TranslatableText | null {
  if (test !== undefined)
    return translatableText('Test "{0}" passed in {1}, but not in {2}.', test.name, test.passedIn.name, test.failedIn.name);
  const [endOfA, endOfB] = [a, b].map(({ trace: { header } }) => header.ended?.signal ?? header.ended?.code ?? null);
  if (endOfA === null || endOfB === null || endOfA === endOfB) return null;
  const describe = (end: string | number): TextValue => (typeof end === 'string' ? end : translatableText('exit code {0}', String(end)));
  return translatableText('A ended with {0}, and B with {1}.', describe(endOfA), describe(endOfB));
}

/** More failures in B come first. Those of an operation say more than those of its calls, which only complete runs can count. */
function findOtherFailures(operations: readonly ComparedOperation[], isComplete: boolean): ChangeOfFailures | null {
  const own = findChangeOfFailures(operations);
  if (own?.worseRun === 'B' || !isComplete) return own;
  const ofCalls = findChangeOfFailedCalls(operations);
  return ofCalls?.worseRun === 'B' ? ofCalls : (own ?? ofCalls);
}

/** More failures in B come first, also if its exit code is better. A test that fails only in B says the most. */
function describeOutcome(
  result: TranslatableText | null,
  failures: ChangeOfFailures | null,
  tests: readonly ChangedTest[],
): TranslatableText | null {
  if (result === null) return failures?.message ?? null;
  const hasBrokenTest = tests.some(({ failedIn }) => failedIn.name === 'B');
  return failures?.worseRun === 'B' && !hasBrokenTest ? translatableText('{0} {1}', failures.message, result) : result;
}

function describeBehavior(otherResult: Comparison['otherResult'], hasDiverged: boolean, isComplete: boolean): TranslatableText {
  if (otherResult === 'output') return translatableText('The runs printed different output.');
  if (hasDiverged) return translatableText('The runs behaved differently.');
  return isComplete
    ? translatableText('Both runs had the same events in the same order.')
    : translatableText('The compared parts of the runs agree.');
}

function describeMissing(a: Run, b: Run): readonly TranslatableText[] {
  const texts = [a, b].flatMap(({ name, steps, damage, trace }) => {
    const { header } = trace;
    if (damage !== null) return [translatableText('{0} is damaged, and was compared up to the damage: {1}', name, damage)];
    if (steps.length >= maxSteps) return [translatableText('Only the first {0} events of {1} were compared.', { count: maxSteps }, name)];
    const isPartial = !traceHas(trace, 'no gaps') || header.excerpt !== null || header.ended === null;
    return isPartial ? [translatableText('Only a part of {0} was recorded or loaded, so events may be matched wrongly.', name)] : [];
  });
  if (a.trace.header.level !== b.trace.header.level) texts.push(translatableText('The runs were recorded at different levels.'));
  return texts.length === 0 ? [] : [...texts, translatableText('Events that only one run contains are not listed.')];
}

interface FindingOfRun {
  readonly run: Run['name'];
  readonly finding: Finding;
  /** Set if both runs have such findings in an edited file: at how many places. Which of these is the additional one is unknown. */
  readonly placeCounts?: Readonly<Record<Run['name'], number>>;
}

/** Reports the findings that only one of two runs has. The most important first. */
function compareFindings(
  a: Run,
  b: Run,
  found: Readonly<Record<Run['name'], readonly Finding[]>>,
  identities: Identities,
): readonly FindingOfRun[] {
  const inA = findingsByKey(a, b, found.A, identities);
  const inB = findingsByKey(b, a, found.B, identities);
  const countPlaces = (alike: readonly Finding[] = []): number => new Set(alike.map(({ location }) => textOf(location))).size;
  const onlyIn = (run: Run, own: typeof inA, other: typeof inA): readonly FindingOfRun[] =>
    [...own].flatMap(([key, alike]) => {
      if (!other.has(key)) return alike.map((finding) => ({ run: run.name, finding }));
      if (!key.startsWith(editedPrefix) || countPlaces(alike) <= countPlaces(other.get(key))) return [];
      const placeCounts = { A: countPlaces(inA.get(key)), B: countPlaces(inB.get(key)) };
      return [{ run: run.name, finding: alike.toSorted(compareRank)[0], placeCounts }];
    });
  return [...onlyIn(b, inB, inA), ...onlyIn(a, inA, inB)].sort((one, other) => compareRank(one.finding, other.finding));
}

const editedPrefix = 'edited ';

function textOf(location: SourceLocation | null): string {
  return `${location?.file}:${location?.line}:${location?.column}`;
}

/** The id of a finding is no key here, because it changes when its line moves. In an edited file, its site is none either. */
function findingsByKey(
  { trace, sites }: Run,
  other: Run,
  findings: readonly Finding[],
  identities: Identities,
): ReadonlyMap<string, readonly Finding[]> {
  const siteAt = new Map<string, number | undefined>(findings.map(({ location }) => [textOf(location), undefined]));
  for (let source = 0; source < sites.length && findings.length > 0; source++) {
    const text = textOf(sourceLocation(trace, source));
    if (siteAt.has(text)) siteAt.set(text, sites[source]);
  }
  return Map.groupBy(findings, ({ rule, location, name }) => {
    const site = siteAt.get(textOf(location));
    const subject = `${rule} ${identities.stableText(name)}`;
    if (location === null || site === undefined || isUnchanged(trace, other.trace, location.file)) return `at ${site} ${subject}`;
    return `${editedPrefix}${sharedPathOf(trace, other.trace, location.file)} ${subject}`;
  });
}

function describeFinding({ run, finding: { rule, message, count, location, evidence }, placeCounts }: FindingOfRun): Difference {
  if (placeCounts !== undefined) {
    const values = [rule, baseName(location!.file), { count: placeCounts.A }, { count: placeCounts.B }] as const;
    const text = translatableText('The runs differ in how many places of {1} have the finding {0}: {2} in A, {3} in B.', ...values);
    return { kind: 'finding', message: text, count: 1, places: [{ run, message: text, location: null, evidence: evidence[0] }] };
  }
  return {
    kind: 'finding',
    message: translatableText('Only in {0}: {1}', run, message),
    count,
    places: [{ run, message, location, evidence: evidence[0] }],
  };
}

/**
 * Collects the differences in what two runs did, and puts the most likely cause of a failure first. @param isComplete - whether a step that
 * a trace does not contain has not happened
 */
function findDivergences(a: Run, b: Run, tests: readonly ChangedTest[], isComplete: boolean): readonly Divergence[] {
  const isSuspect = (step: RunStep): boolean => tests.some((test) => isDuring(test, step));
  const changes = [...compareOrder(a, isSuspect), ...compareRaces(a), ...compareOutcomes(a, b)];
  const reported = new Set(changes.flatMap(({ kind, steps }) => (kind === 'order' ? steps : [])));
  const all = isComplete ? changes.concat(compareCounts(a, b, reported)) : changes;
  const inOrder = sortByStart(all, tests[0]?.failedIn ?? b);
  const { suspects = [], others = [] } = Object.groupBy(inOrder, ({ steps }) => (steps.some(isSuspect) ? 'suspects' : 'others'));
  return postponeCommon(suspects, true).concat(postponeCommon(others, false));
}

/** The times of a single run are consistent with its causal order. */
function sortByStart(divergences: readonly Divergence[], run: Run): readonly Divergence[] {
  const startOf = ({ steps }: Divergence): number => {
    const near = steps.map((step) => nearestIn(run, step) ?? step);
    const happened = near.filter(({ hasHappened }) => hasHappened);
    return Math.min(...(happened.length > 0 ? happened : near).map(timeOfTest));
  };
  return divergences
    .map((divergence) => ({ divergence, startNs: startOf(divergence) }))
    .sort((one, other) => one.startNs - other.startNs)
    .map(({ divergence }) => divergence);
}

/** Common differences make way for the others, except for the last one before a failure or change that no other swap explains. */
function postponeCommon(inOrder: readonly Divergence[], endsInFailure: boolean): readonly Divergence[] {
  const firstRare = inOrder.findIndex(({ isCommon }) => !isCommon);
  const wrong = firstRare < 0 && endsInFailure ? inOrder.length : firstRare;
  const kept = inOrder[wrong]?.kind === 'order' ? -1 : wrong - 1;
  const { early = [], late = [] } = Object.groupBy(inOrder, ({ isCommon }, at) => (isCommon && at !== kept ? 'late' : 'early'));
  return early.concat(late);
}
