// The rule `out-of-memory`: a process that aborted while its heap was nearly full.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { runDuration } from '../../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { processLaneOf, runOf, runStartOf } from '../../../model/trace/runs.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isUserSource } from '../../../model/userCode.ts';
import { threadOfSlice } from '../../blocks/blocks.ts';
import { threadHas } from '../../coverage.ts';
import { type FullHeap, findFullHeaps, mayHaveAborted } from '../../failures/fullHeaps.ts';
import { adviceForOverfill, amountOf, findOverfills } from '../../failures/overfilledBuffers.ts';
import { threadOfEvidence } from '../../findings/evidenceTime.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { threadName } from '../../threadNames.ts';
import { thresholds } from './thresholds.ts';

export const outOfMemory: Rule = {
  name: 'out-of-memory',
  question: 'Did the program run out of memory?',
  help: [
    'A process aborted, without a call of `process.abort`, and the last sample of its heap was at 80% of the limit or more. Node.js then prints "JavaScript heap out of memory". The finding is at the code that ran last, which need not be the code that keeps the memory, or at a line that [kept writing to a full stream](ignored-backpressure.md).',
    'Look at the row under **Memory** in the timeline. If it grows steadily, find what is never released, for example with `node --heapsnapshot-near-heap-limit=1`. If the program needs that much, raise `--max-old-space-size`. New objects do not count for that limit, so the heap can be larger.',
    'The heap is sampled between callbacks. If it fills up faster than that, the rule uses the growth of the memory of the process instead. Without a launcher, the signal is unknown; the rule then uses only the heap, and also requires that the event loop was blocked at the end, or that the heap stayed that full after a major garbage collection.',
    'A worker that runs out of memory does not abort the process. It is reported even if the program handles its error.',
  ].join('\n\n'),
  severity: 'error',
  thresholds,
  headlines: {
    abort: ({ evidence }, trace) => {
      const thread = threadOfEvidence(trace, evidence[0]);
      const header = runOf(trace, thread);
      const ns = runDuration(header) - runStartOf(trace, thread);
      return mayHaveAborted({ header }) ? translatableText('Ended after {0} with its heap near the limit', { ns }) : null;
    },
  },
  suggestion: translatableText('Find what keeps the memory, for example with a heap snapshot, or raise --max-old-space-size.'),
  find(trace) {
    const heaps = findFullHeaps(trace).filter(({ thread }) => !isProvokedByTest(trace, thread, trace.threads[thread].endNs));
    const found = heaps.map((heap) => withWriter(trace, heap.thread, describe(trace, heap))).concat(describeWorkers(trace));
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => {
      const evidence = alike.flatMap((each) => each.evidence);
      // The last collections look like code that blocks the event loop.
      return { ...alike[0], count: alike.length, evidence, explains: evidence.concat(alike.flatMap(({ explains = [] }) => [...explains])) };
    });
  },
};

function describe(trace: Trace, heap: FullHeap): Found {
  const { thread, stall } = heap;
  const own = trace.threads[thread];
  const location = stall !== undefined && stall.line > 0 ? { file: stall.file, line: stall.line, column: 1 } : lastUserCode(trace, thread);
  return {
    id: findingId('outOfMemory', location, ''),
    severity: 'error',
    name: '',
    location,
    count: 1,
    message: messageOf(trace, heap),
    related: [],
    evidence: [{ kind: 'event', index: eventAt(own, own.eventCount) }],
  };
}

/** The parent records it, because the worker gets no chance to. */
function describeWorkers(trace: Trace): readonly Found[] {
  const { threads, tasks } = trace;
  return observationsOf(trace, 'workerOutOfMemory').flatMap(({ task, threadId, timeNs }) => {
    if (isProvokedByTest(trace, tasks.thread[task], timeNs)) return [];
    const parent = tasks.thread[task];
    const worker = threads.findIndex(
      (each, at) => processLaneOf(trace, at) === processLaneOf(trace, parent) && each.threadId === threadId && each.eventCount > 0,
    );
    const own = threads[worker] ?? threads[parent];
    const location = worker < 0 ? null : lastUserCode(trace, worker);
    return withWriter(trace, worker, {
      id: findingId('workerOutOfMemory', location, ''),
      severity: 'error',
      name: '',
      location,
      count: 1,
      message: translatableText(
        'The worker {0} was terminated because its heap was full.',
        worker < 0 ? `${threadId}` : threadName(trace, worker),
      ),
      suggestion: translatableText(
        'Find what keeps the memory, for example with a heap snapshot, or raise the resourceLimits of the worker.',
      ),
      related: [],
      evidence: [{ kind: 'event', index: eventAt(own, own.eventCount) }],
    });
  });
}

/** A buffer that had not stopped growing long before the end is the likely cause. */
function withWriter(trace: Trace, thread: ThreadIndex, found: Found): Found {
  const fill = findOverfills(trace).find(({ task }) => trace.tasks.thread[task] === thread);
  if (
    fill === undefined ||
    fill.timeNs < (trace.threads[thread].startNs + trace.threads[thread].endNs) / 2 - thresholds.lastCollectionsNs.value
  )
    return found;
  return {
    ...found,
    location: sourceLocation(trace, fill.source),
    message: translatableText(
      '{0} This line kept writing to a full stream, in which at least {1} were waiting.',
      found.message,
      amountOf(fill),
    ),
    suggestion: adviceForOverfill(fill),
    explains: [{ kind: 'task', index: fill.task }],
  };
}

function messageOf(trace: Trace, { thread, evidence, bytes, limitBytes }: FullHeap): Found['message'] {
  const subject =
    thread === 0 && trace.header.merged === undefined
      ? translatableText('The process')
      : translatableText('The process {0}', threadName(trace, thread));
  const facts = [subject, { bytes }, { bytes: limitBytes }];
  if (evidence === 'grew') return translatableText('{0} aborted after its memory had grown by {1}, with a heap limit of {2}.', ...facts);
  return evidence === 'aborted'
    ? translatableText('{0} aborted with its heap near the limit: {1} in use, with a limit of {2}.', ...facts)
    : translatableText('{0} ended abruptly with its heap near the limit: {1} in use, with a limit of {2}.', ...facts);
}

/** Null unless all callbacks were recorded. */
function lastUserCode(trace: Trace, thread: ThreadIndex): SourceLocation | null {
  const { slices, tasks } = trace;
  for (let slice = slices.count - 1; slice >= 0 && threadHas(trace, thread, 'level full'); slice--) {
    const source = tasks.source[slices.task[slice]];
    if (threadOfSlice(trace, slice) === thread && isUserSource(trace, source)) return sourceLocation(trace, source);
  }
  return null;
}
