// Says which limits of the tracer a run has reached.

import { type TracerLimit, tracerLimits } from '../../model/kinds/tracerLimits.ts';

interface LimitTexts {
  readonly name: string;
  /** The kinds of findings that the limit can hide. */
  readonly hidden: string;
  readonly advice: string;
}

const lessLoad = 'record fewer requests, or send them more slowly';

/** The other limits only cost details of what has records anyway. */
const texts: Partial<Record<TracerLimit, LimitTexts>> = {
  objects: {
    name: 'open streams, handles and timers',
    hidden: 'blocked streams, unanswered requests and handles that keep the process open',
    advice: 'record a run with fewer of them open at the same time',
  },
  events: { name: 'different events of one emitter', hidden: 'listeners that were added too late', advice: 'record a shorter run' },
  lines: {
    name: 'stacks to read',
    hidden: 'blocked streams, late or leaked listeners and second responses',
    advice: lessLoad,
  },
  accesses: { name: 'accesses of shared state per second', hidden: 'races on variables and lost async contexts', advice: lessLoad },
  callbacks: { name: 'early returns to follow', hidden: 'callbacks that were never called and flags that were left set', advice: lessLoad },
  locks: { name: 'uses of locks', hidden: 'deadlocks and locks that were not released', advice: 'record a shorter run' },
  files: { name: 'file accesses per second', hidden: 'overlapping writes to a file', advice: 'record a run that uses fewer files' },
};

/** `refusals`: those of each thread. Returns one text for each limit that can have hidden a finding. */
export function describeLimits(refusals: readonly Partial<Record<TracerLimit, number>>[]): readonly string[] {
  return tracerLimits.flatMap((limit) => {
    const count = refusals.reduce((sum, each) => sum + (each[limit] ?? 0), 0);
    const text = texts[limit];
    if (count <= 0 || text === undefined) return [];
    const reason = `The tracer reached its limit of ${text.name} (${count} skipped).`;
    return [`${reason} Findings about ${text.hidden} can be missing. To check for them, ${text.advice}.`];
  });
}
