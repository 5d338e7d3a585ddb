// Finds where the functions of a test were waiting when it ended.

import { functionCodes } from '../../model/codes.ts';
import type { SourceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { testOfCode } from './owners.ts';

export interface OpenWait {
  /** Of the function that waits. */
  readonly name: string;
  readonly location: SourceLocation;
}

const maxWaitsPerTest = 5;

/** For each of `tests`, callers first. O(tasks log tests + waits). */
export function waitsAtEndOf(trace: Trace, tests: readonly SpanIndex[]): ReadonlyMap<SpanIndex, readonly OpenWait[]> {
  const { tasks, waits, spans, strings } = trace;
  if (tests.length === 0) return new Map();
  const found = new Map(tests.map((test) => [test, new Map<SourceIndex, OpenWait>()]));

  for (let task = 0; task < tasks.count; task++) {
    const test = functionCodes.has(tasks.kind[task]) ? testOfCode(trace, task, tasks.createdNs.at(task)) : -1;
    const bySource = found.get(test);
    if (bySource === undefined || bySource.size === maxWaitsPerTest) continue;
    let wait = tasks.lastWait[task];
    while (wait >= 0 && waits.startNs.at(wait) > spans.endNs.at(test)) wait = waits.previous[wait];
    if (wait < 0 || waits.endNs.at(wait) <= spans.endNs.at(test)) continue;
    const location = sourceLocation(trace, waits.source[wait]);
    if (location !== null) bySource.set(waits.source[wait], { name: strings[tasks.name[task]], location });
  }
  return new Map(Array.from(found, ([test, bySource]) => [test, [...bySource.values()]]));
}
