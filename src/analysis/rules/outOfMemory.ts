// The rule `out-of-memory`: a process that aborted while its heap was nearly full.

import type { ThreadIndex } from '../../model/indexes.ts';
import { unknownSignal } from '../../model/launch.ts';
import { type SourceLocation, sourceLocation } from '../../model/sourceLocation.ts';
import { eventAt } from '../../model/threadEvents.ts';
import type { Trace } from '../../model/trace.ts';
import { translatableText } from '../../model/translatableText.ts';
import { isUserSource } from '../../model/userCode.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { findSeries } from '../counterTimes.ts';
import { findingId } from '../finding.ts';
import { threadOfSlice } from '../path/blocks.ts';
import type { Found, Rule } from '../rule.ts';

export const outOfMemory: Rule = {
  name: 'out-of-memory',
  question: 'Did the program run out of memory?',
  help: [
    'The process aborted, and the last sample of its heap was at 80% of the limit or more. Node.js then prints "JavaScript heap out of memory". The finding is at the code that ran last, which need not be the code that keeps the memory.',
    'Look at the `heap` row of the timeline. If it grows steadily, find what is never released, for example with `node --heapsnapshot-near-heap-limit=1`. If the program needs that much, raise `--max-old-space-size`.',
    'The heap is sampled between callbacks, so the rule misses a single callback that fills it. It checks only main threads, and not memory outside of the heap. Without a launcher, the signal is unknown; the rule then also requires that the event loop was blocked at the end, or that the heap stayed that full after a major garbage collection.',
  ].join('\n\n'),
  severity: 'error',
  suggestion: translatableText('Find what keeps the memory, for example with a heap snapshot, or raise --max-old-space-size.'),
  find(trace) {
    const { ended, excerpt } = trace.header;
    const mayHaveAborted = ended?.signal === 'SIGABRT' || ended?.signal === unknownSignal || ended?.code === abortCode;
    if (!mayHaveAborted || excerpt?.toNs !== excerpt?.runNs) return [];
    const heaps = findSeries(trace, [...trace.counters.series.keys()], 'heap').slice(-maxCheckedThreads);
    return heaps.flatMap((series) => findInHeap(trace, series) ?? []).slice(0, 1);
  },
};

/** What a shell or `npm` reports for a child that has aborted. */
const abortCode = 134;
/** V8 gives up from this share on if collections free too little. */
const minShare = 0.8;
const maxCheckedThreads = 100;

function findInHeap(trace: Trace, series: number): Found | null {
  const { header, threads, counters } = trace;
  const { thread, firstSample, endSample } = counters.series[series];
  const own = threads[thread];
  if (own?.threadId !== 0 || own.exitCode !== null || own.eventCount === 0 || endSample === firstSample) return null;
  const limit = header.processes.findLast(({ pid }) => pid === own.pid)?.heapLimitBytes;
  const used = counters.value[endSample - 1];
  if (limit === undefined || used < limit * minShare) return null;
  const stall = header.endlessStalls?.find(({ pid }) => pid === own.pid);
  const isSignalKnown = header.ended?.signal !== unknownSignal;
  if (!isSignalKnown && stall === undefined && !staysFull(trace, series, limit * minShare)) return null;
  const location = stall !== undefined && stall.line > 0 ? { file: stall.file, line: stall.line, column: 1 } : lastUserCode(trace, thread);
  const sizes = [{ bytes: used }, { bytes: limit }];
  const evidence = [{ kind: 'event', index: eventAt(own, own.eventCount) }] as const;
  return {
    id: findingId('outOfMemory', location, ''),
    severity: 'error',
    name: '',
    location,
    count: 1,
    message: isSignalKnown
      ? translatableText('The process aborted with its heap near the limit: {0} in use, with a limit of {1}.', ...sizes)
      : translatableText('The process ended abruptly with its heap near the limit: {0} in use, with a limit of {1}.', ...sizes),
    related: [],
    evidence,
    // The last collections look like code that blocks the event loop.
    explains: evidence,
  };
}

/** Whether a major collection ended between two of the last samples, which all have at least `minBytes`. Otherwise, it may be garbage. */
function staysFull({ counters, spans, strings }: Trace, series: number, minBytes: number): boolean {
  const { thread, firstSample, endSample } = counters.series[series];
  let first = endSample - 1;
  while (first > firstSample && counters.value[first - 1] >= minBytes) first--;
  const [fromNs, toNs] = [counters.fromNs.at(first), counters.fromNs.at(endSample - 1)];
  for (let span = 0; span < spans.count; span++) {
    const isMajor = spans.thread[span] === thread && spanKinds[spans.kind[span]] === 'gc' && strings[spans.name[span]] === 'major';
    if (isMajor && spans.endNs.at(span) >= fromNs && spans.endNs.at(span) <= toNs) return true;
  }
  return false;
}

/** Null unless all callbacks were recorded. */
function lastUserCode(trace: Trace, thread: ThreadIndex): SourceLocation | null {
  const { header, slices, tasks } = trace;
  for (let slice = slices.count - 1; slice >= 0 && header.level === 'full'; slice--) {
    const source = tasks.source[slices.task[slice]];
    if (threadOfSlice(trace, slice) === thread && isUserSource(trace, source)) return sourceLocation(trace, source);
  }
  return null;
}
