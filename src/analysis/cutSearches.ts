// Remembers which searches in a trace have ended at their limit, so that a report can say what may be missing.

import type { Trace } from '../model/trace/trace.ts';
import { oncePerTrace } from './oncePerTrace.ts';

const texts = {
  creators: 'Some chains of tasks were too long to follow to their start, so a finding may be missing, or lack a line.',
  unansweredCommands: 'Too many commands had no answer to find the call of each, so a finding about them may be missing.',
} as const;

type Search = keyof typeof texts;

const cutSearches = oncePerTrace(() => new Set<Search>());

export function noteCutSearch(trace: Trace, search: Search): void {
  cutSearches(trace).add(search);
}

/** One sentence for each kind. Complete only after the findings were collected. */
export function describeCutSearches(trace: Trace): readonly string[] {
  return Array.from(cutSearches(trace), (search) => texts[search]);
}
