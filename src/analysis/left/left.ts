// What is still there at a moment of a run: evidence without a verdict.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { exitCallOf } from '../exitCalls.ts';
import { type Evidence, type Finding, relatedAt } from '../findings/finding.ts';

/** The most telling first. These names are in JSON. */
export const leftKinds = [
  'foreign-timer',
  'callback',
  'refused',
  'child',
  'stream',
  'listeners',
  'dropped-promise',
  'lock',
  'call',
  'wait',
  'timers',
  'handle',
  'generator',
] as const;
export type LeftKind = (typeof leftKinds)[number];

/** The things or waits of one kind at one line. */
export interface Left {
  readonly kind: LeftKind;
  readonly count: number;
  readonly message: TranslatableText;
  readonly location: SourceLocation;
  readonly related: Finding['related'];
  readonly evidence: Evidence | null;
  /** Whether a tidy program, or a healthy server that is stopped, would not have it. */
  readonly isUnusual: boolean;
  /** Set for the handle of a server that listens. */
  readonly isServer?: true;
  /** Set if it was there when a signal to stop arrived, and the program has cleaned it up since then. */
  readonly isCleanedUp?: true;
  /** Set for a wait if a heap snapshot has shown what can still end it. `holders` is the sentence that says so. */
  readonly hasHolder?: true;
  readonly holders?: TranslatableText;
  /** Set with `hasHolder` if the snapshot has shown that nothing can end the wait. */
  readonly isAbandoned?: true;
}

/** Whether an entry is news in any program. The handler of a stop can hide a hang, by ending its wait. */
export function isTelling({ kind, isUnusual, isCleanedUp }: Pick<Left, 'kind' | 'isUnusual' | 'isCleanedUp'>): boolean {
  return isUnusual || (kind === 'wait' && isCleanedUp === true);
}

export interface Moment {
  readonly trace: Trace;
  /** Infinite for the end of the trace, at which each thread is seen as it has ended. */
  readonly atNs: Nanoseconds;
  /** The time that applies to a thread; NaN if nothing is known about the thread then. */
  timeOf(thread: ThreadIndex): Nanoseconds;
  /** Whether streams, listeners and timers were followed up to that time. */
  hasThings(thread: ThreadIndex): boolean;
  /** As `hasThings`, also if the trace lacks the start of the thread. It then knows only the things that were made later. */
  hasLaterThings(thread: ThreadIndex): boolean;
  /** Whether a state from a time on is more than work in progress. */
  hasLasted(thread: ThreadIndex, sinceNs: Nanoseconds): boolean;
}

/** In the order of their first members. Drops those without a line. */
export function groupByLine<Each>(
  all: readonly Each[],
  lineOf: (each: Each) => SourceLocation | null,
  keyOf: (each: Each) => unknown = () => '',
): readonly (readonly [SourceLocation, readonly Each[]])[] {
  const placed = all.flatMap((each) => {
    const location = lineOf(each);
    return location === null ? [] : [{ each, location }];
  });
  const groups = Map.groupBy(placed, ({ each, location }) => `${location.file}:${location.line} ${keyOf(each)}`);
  return Array.from(groups.values(), (alike) => [alike[0].location, alike.map(({ each }) => each)]);
}

/** The call of `process.exit` that has ended a thread; empty if there was none. */
export function relatedExit(trace: Trace, thread: ThreadIndex): Left['related'] {
  return relatedAt(trace, trace.events.source[exitCallOf(trace, thread)] ?? 0, translatableText('process.exit() was called here'));
}
