// The section Meanwhile: for each failure of a run, the few facts about what ran beside it.

import { taskCode } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Use } from '../shared/resource.ts';
import { findClosedStreams } from './closedStreams.ts';
import { findConcurrentWrites, findConflictingUses } from './conflictingUses.ts';
import { findCoveringStall } from './coveringStalls.ts';
import { findEarlyStarts } from './earlyStarts.ts';
import type { Fact } from './fact.ts';
import { type Failure, failuresOf, isOwnUse } from './failures.ts';
import { findHeldLocks } from './heldLocks.ts';
import { findLeftSettings } from './leftSettings.ts';
import { findMissedMessages } from './missedMessages.ts';

export interface Meanwhile {
  /** One sentence. */
  readonly failure: TranslatableText;
  /** One to three, the nearest to the failure first. */
  readonly facts: readonly Fact[];
}

const maxFacts = 3;
/** Each failure reads all uses of the run. */
const maxFailures = 20;

/** The most important failure first, without those that have no fact. A run without a failure costs nothing beyond its findings. */
export const meanwhileOf: (trace: Trace) => readonly Meanwhile[] = oncePerTrace((trace) => {
  const failures = failuresOf(trace).slice(0, maxFailures);
  const sections = failures.map((failure) => ({ failure: failure.message, facts: nearest(factsOf(trace, failure)) }));
  const found = sections.filter(({ facts }) => facts.length > 0);

  const code = trace.header.ended?.code ?? 0;
  const hasOnlyExitCode = code !== 0 && found.length === 0 && failures.every(({ finding }) => finding === undefined);
  const facts = hasOnlyExitCode ? nearest(factsOfRun(trace)) : [];
  return facts.length === 0 ? found : [{ failure: translatableText('The program exited with code {0}.', String(code)), facts }];
});

function factsOf(trace: Trace, failure: Failure): readonly Fact[] {
  const isOwn = (use: Use): boolean => use.startNs <= failure.endNs && isOwnUse(trace, failure, use);
  // Top-level code can check the result of any other process.
  const isOfWholeRun = trace.tasks.kind[failure.task] === taskCode.root;
  return [
    ...findConflictingUses(trace, failure, maxFacts),
    ...(isOfWholeRun ? findConcurrentWrites(trace, maxFacts) : []),
    ...findClosedStreams(trace, failure),
    ...findMissedMessages(trace, isOwn),
    ...findLeftSettings(trace, isOwn),
    ...findHeldLocks(trace, failure),
    ...findCoveringStall(trace, failure),
    ...findEarlyStarts(trace, failure),
  ];
}

function factsOfRun(trace: Trace): readonly Fact[] {
  return [...findConcurrentWrites(trace, maxFacts), ...findMissedMessages(trace, () => true)];
}

/** A repeated use gives the same fact again, and only its last one is kept. */
function nearest(facts: readonly Fact[]): readonly Fact[] {
  const keyOf = ({ message, location, accesses }: Fact): string => {
    const lines = [location, ...accesses.slice(0, 2).map((access) => access.location)].map((each) => `${each?.file}:${each?.line}`);
    return `${message.english} ${[...new Set(lines)].sort()}`;
  };
  const alike = Map.groupBy(
    facts.toSorted((a, b) => b.atNs - a.atNs),
    keyOf,
  );
  return Array.from(alike.values(), ([last]) => last).slice(0, maxFacts);
}
