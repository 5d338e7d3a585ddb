// The rule `out-of-memory`: a process that aborted while its heap was nearly full.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { runDuration } from '../../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isUserSource } from '../../../model/userCode.ts';
import { threadHas } from '../../coverage.ts';
import { type FullHeap, findFullHeaps, mayHaveAborted } from '../../failures/fullHeaps.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { threadOfSlice } from '../../path/blocks.ts';
import { threadName } from '../../threadNames.ts';

export const outOfMemory: Rule = {
  name: 'out-of-memory',
  question: 'Did the program run out of memory?',
  help: [
    'A process aborted, without a call of `process.abort`, and the last sample of its heap was at 80% of the limit or more. Node.js then prints "JavaScript heap out of memory". The finding is at the code that ran last, which need not be the code that keeps the memory.',
    'Look at the row under **Memory** in the timeline. If it grows steadily, find what is never released, for example with `node --heapsnapshot-near-heap-limit=1`. If the program needs that much, raise `--max-old-space-size`. New objects do not count for that limit, so the heap can be larger.',
    'The heap is sampled between callbacks. If a single long callback fills it, the rule uses the growth of the memory of the process instead. Without a launcher, the signal is unknown; the rule then uses only the heap, and also requires that the event loop was blocked at the end, or that the heap stayed that full after a major garbage collection.',
    'A worker that runs out of memory does not abort: it emits an error, which is [reported if nothing handles it](uncaught-exception.md).',
  ].join('\n\n'),
  severity: 'error',
  headlines: {
    abort: (_, trace) =>
      mayHaveAborted(trace) ? translatableText('Ended after {0} with its heap near the limit', { ns: runDuration(trace.header) }) : null,
  },
  suggestion: translatableText('Find what keeps the memory, for example with a heap snapshot, or raise --max-old-space-size.'),
  find(trace) {
    const heaps = findFullHeaps(trace).filter(({ thread }) => !isProvokedByTest(trace, trace.threads[thread].endNs));
    const found = heaps.map((heap) => describe(trace, heap));
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => {
      const evidence = alike.flatMap((each) => each.evidence);
      // The last collections look like code that blocks the event loop.
      return { ...alike[0], count: alike.length, evidence, explains: evidence };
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

function messageOf(trace: Trace, { thread, evidence, bytes, limitBytes }: FullHeap): Found['message'] {
  const subject = thread === 0 ? translatableText('The process') : translatableText('The process {0}', threadName(trace, thread));
  const facts = [subject, { bytes }, { bytes: limitBytes }];
  if (evidence === 'grew')
    return translatableText('{0} aborted after its memory had grown by {1} in one callback, with a heap limit of {2}.', ...facts);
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
