// Finds the traits of a run from which its first view follows.

import { openingOf } from '../analysis/declared.ts';
import { hasTests, opensInMessages } from '../analysis/nodes/aboutMessages.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { RunTraits } from '../protocol/firstView.ts';

/** A program that has declared its view gets that one. */
export function traitsOf(trace: Trace): Pick<RunTraits, 'hasActivities' | 'opensInMessages'> {
  const hasActivities = !openingOf(trace)?.view && hasTests(trace);
  return { ...(hasActivities && { hasActivities }), ...(opensInMessages(trace) && { opensInMessages: true }) };
}
