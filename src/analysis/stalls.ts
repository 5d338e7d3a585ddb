// Finds stalls, that is callbacks that blocked the event loop, grouped by function.

import type { SpanIndex, TaskIndex } from '../model/indexes.ts';
import { type SourceLocation, sourceLocation } from '../model/sourceLocation.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { codeOf, spanKinds } from '../model/vocabulary.ts';
import { findingId, type StallFinding } from './finding.ts';
import { testsOf } from './tests.ts';

interface Stall {
  readonly span: SpanIndex;
  readonly durationNs: Nanoseconds;
  /** The part in which the thread waited for a CPU. */
  readonly waitedNs: Nanoseconds;
  /** −1 if no task is known to have run. */
  readonly task: TaskIndex;
  /** Whether something else is known to have waited. */
  readonly delays: boolean;
}

const stallKind = codeOf(spanKinds, 'stall');
/** From this length on, users notice the delay. Without the time in which the thread waited for a CPU. */
const noticeableNs = 200e6;

/** The main scripts of dev servers that compile modules while requests wait. The last one is that of `next dev`. */
const devServerName = /^(?:vite|nuxt|nuxi|start-server)(?:\.m?js)?(?: |$)/;

function isInDevServer({ lanes, threads, spans }: Trace, { span }: Stall): boolean {
  return devServerName.test(lanes[lanes[threads[spans.thread[span]].lane].parent]?.name ?? '');
}

/** Longest first. O(spans). */
function stallsOf({ spans }: Trace): readonly Stall[] {
  const stalls: Stall[] = [];
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] !== stallKind) continue;
    const durationNs = spans.endNs.at(span) - spans.startNs.at(span);
    stalls.push({ span, durationNs, waitedNs: spans.waitedNs[span], task: spans.task[span], delays: spans.delayed[span] >= 0 });
  }
  return stalls.sort((a, b) => b.durationNs - a.durationNs);
}

/**
 * One finding per function, the longest stall first. Ignores code without a location if nothing had to wait for it, or if it is in a dev
 * server or a test run: that is how tools load their modules and do their work. O(spans).
 */
export function findStalls(trace: Trace): readonly StallFinding[] {
  const byFunction = new Map<string, { readonly name: string; readonly location: SourceLocation | null; readonly stalls: Stall[] }>();
  const isTestRun = testsOf(trace).length > 0;
  for (const stall of stallsOf(trace)) {
    const name = stall.task < 0 ? '' : trace.strings[trace.tasks.name[stall.task]];
    const location = stall.task < 0 ? null : sourceLocation(trace, trace.tasks.source[stall.task]);
    if (location === null && (!stall.delays || isTestRun || isInDevServer(trace, stall))) continue;
    const id = findingId('stall', location, name);
    const known = byFunction.get(id) ?? { name, location, stalls: [] };
    byFunction.set(id, known);
    known.stalls.push(stall);
  }
  return Array.from(byFunction, ([id, { name, location, stalls }]) => ({
    kind: 'stall',
    id,
    severity: stalls.some(({ durationNs, waitedNs }) => durationNs - waitedNs >= noticeableNs) ? 'warning' : 'information',
    location,
    name,
    count: stalls.length,
    longestNs: stalls[0].durationNs,
    totalNs: stalls.reduce((sum, { durationNs }) => sum + durationNs, 0),
    waitedNs: stalls.reduce((sum, { waitedNs }) => sum + waitedNs, 0),
    evidence: stalls.map(({ span }) => ({ kind: 'span', index: span })),
  }));
}
