// The section Meanwhile: for each failure of a run, the few facts about what ran beside it.

import { taskCode } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { isFailure } from '../rules/allRules.ts';
import { collectFindings } from '../rules/collectFindings.ts';
import type { Use } from '../shared/resource.ts';
import { findClosedStreams } from './closedStreams.ts';
import { findConcurrentWrites, findConflictingUses } from './conflictingUses.ts';
import { findCoveringStall } from './coveringStalls.ts';
import { findEarlyStarts } from './earlyStarts.ts';
import { findErasedValues } from './erasedValues.ts';
import type { Fact } from './fact.ts';
import { type Failure, failuresOf, isOwnUse } from './failures.ts';
import { findHeldLocks } from './heldLocks.ts';
import { findLeftSettings } from './leftSettings.ts';
import { findMissedMessages } from './missedMessages.ts';

export interface Meanwhile {
  /** One sentence. */
  readonly failure: TranslatableText;
  /** Undefined if no finding reports the failure. */
  readonly findingId?: string | undefined;
  /** One to three, the nearest to the failure first. */
  readonly facts: readonly Fact[];
}

const maxFacts = 3;
/** Each failure reads all uses of the run. */
const maxFailures = 20;

/** The most important failure first, without those that have no fact. A run without a failure costs nothing beyond its findings. */
export const meanwhileOf: (trace: Trace) => readonly Meanwhile[] = oncePerTrace((trace) => {
  const failures = failuresOf(trace).slice(0, maxFailures);
  const sections = failures.map((failure) => ({
    failure: failure.message,
    findingId: failure.finding?.id,
    facts: nearest(trace, factsOf(trace, failure)),
  }));
  const found = sections.filter(({ facts }) => facts.length > 0);

  const code = trace.header.ended?.code ?? 0;
  const isReported = failures.some(({ finding }) => finding !== undefined) || collectFindings(trace).some(isFailure);
  const hasOnlyExitCode = code !== 0 && found.length === 0 && !isReported;
  const facts = hasOnlyExitCode ? nearest(trace, factsOfRun(trace)) : [];
  return facts.length === 0 ? found : [{ failure: translatableText('The program exited with code {0}.', String(code)), facts }];
});

function factsOf(trace: Trace, failure: Failure): readonly Fact[] {
  const isOwn = (use: Use): boolean => use.startNs <= failure.endNs && isOwnUse(trace, failure, use);
  // Top-level code can check the result of any other process.
  const isOfWholeRun = trace.tasks.kind[failure.task] === taskCode.root && !failure.isHang;
  return [
    ...findConflictingUses(trace, failure, maxFacts),
    ...(isOfWholeRun ? factsOfRun(trace) : []),
    ...findClosedStreams(trace, failure),
    ...findMissedMessages(trace, isOwn),
    ...findLeftSettings(trace, isOwn),
    ...findHeldLocks(trace, failure),
    ...findCoveringStall(trace, failure),
    ...findEarlyStarts(trace, failure),
  ];
}

function factsOfRun(trace: Trace): readonly Fact[] {
  return [...findConcurrentWrites(trace, maxFacts), ...findMissedMessages(trace, () => true), ...findErasedValues(trace)];
}

/** A repeated use gives the same fact again, and only its last one is kept. */
function nearest(trace: Trace, facts: readonly Fact[]): readonly Fact[] {
  const keyOf = ({ message, location, accesses }: Fact): string => {
    const lines = [location, ...accesses.slice(0, 2).map((access) => access.location)].map(lineOf);
    return `${message.english} ${[...new Set(lines)].sort()}`;
  };
  const latestFirst = facts.filter((fact) => !isReportedRace(trace, fact)).sort((a, b) => b.atNs - a.atNs);
  return Array.from(Map.groupBy(latestFirst, keyOf).values(), ([last]) => last).slice(0, maxFacts);
}

/** Whether a warning or an error about a race already has all its lines. */
function isReportedRace(trace: Trace, { accesses }: Fact): boolean {
  return collectFindings(trace).some(({ severity, accesses: reported }) => {
    if (severity === 'information' || reported === undefined) return false;
    return accesses.every((access) => reported.some(({ location }) => lineOf(location) === lineOf(access.location)));
  });
}

function lineOf(location: SourceLocation | null): string {
  return `${location?.file}:${location?.line}`;
}
