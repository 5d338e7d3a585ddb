// Limits the searches in a trace, and remembers which have ended at their limit, so that a report can say what may be missing.

import type { Trace } from '../model/trace/trace.ts';
import { oncePerTrace } from './oncePerTrace.ts';

const cutSearches = oncePerTrace(() => new Set<string>());
const withLimitReached = new WeakSet<Trace>();

/** `subjects`: what there were too many of, in the plural, such as `failed calls`. */
export function noteCutSearch(trace: Trace, subjects: string): void {
  noteLimit(
    trace,
    `There were too many ${subjects} to check all, so a finding about them may be missing. To check all, record a shorter run.`,
  );
}

/** For a limit with a sentence of its own. */
export function noteLimit(trace: Trace, sentence: string): void {
  withLimitReached.add(trace);
  noteUnchecked(trace, sentence);
}

/** Valid only after the findings were collected. */
export function hasReachedLimit(trace: Trace): boolean {
  return withLimitReached.has(trace);
}

/** For a search that a rule has left out for another reason. */
export function noteUnchecked(trace: Trace, sentence: string): void {
  cutSearches(trace).add(sentence);
}

/** Whether a search may go on after `count` steps. */
export function isWithinLimit(trace: Trace, count: number, max: number, subjects: string): boolean {
  if (count >= max) noteCutSearch(trace, subjects);
  return count < max;
}

/** The first `max` candidates. */
export function limited<Each>(trace: Trace, candidates: readonly Each[], max: number, subjects: string): readonly Each[] {
  return isWithinLimit(trace, candidates.length, max + 1, subjects) ? candidates : candidates.slice(0, max);
}

/** One sentence for each kind. Complete only after the findings were collected. */
export function describeCutSearches(trace: Trace): readonly string[] {
  return [...cutSearches(trace)];
}
