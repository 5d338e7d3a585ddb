// The rule `data-race`: two threads use the same bytes of shared memory, and nothing orders them.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { findDataRaces, type Race } from '../../memory/dataRaces.ts';
import { isAtomic, isWrite } from '../../memory/findConflicts.ts';
import type { MemoryOperation } from '../../memory/sharedMemory.ts';
import { threadName } from '../../threadNames.ts';

export const dataRace: Rule = {
  name: 'data-race',
  isAboutOrder: true,
  question: 'Which threads use the same shared memory without an order?',
  help: [
    'Two accesses to the same bytes of a `SharedArrayBuffer` are a data race if they come from different threads, one of them writes, they are not atomic operations of the same size, and neither happened before the other. An update can then be lost, or a reader can see half of a change. The rule also reports a race that did no harm in this run.',
    'Hold one lock during both accesses, use `Atomics` with one element size for both, or hand the memory over with a message.',
    'The rule needs `--variables`. It checks the elements and methods of typed arrays, `DataView` and `Buffer` in the files whose values are recorded. Order comes from messages, the starts and ends of threads, Web Locks and `Atomics`, also inside packages. Where an order may be missing from the trace, as with WebAssembly or a native addon, the report says "not checked" instead.',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: translatableText('Hold one lock during both accesses, or use Atomics for both.'),
  flagsAllEvidence: true,
  headlines: { result: () => translatableText('Two threads have a data race on shared memory') },
  find(trace) {
    const found = findDataRaces(trace).map((race) => describe(trace, race));
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), merge);
  },
};

/** One race stands for all those of a write, if possible one with two lines. The others add their lines. */
function merge(alike: readonly Found[]): Found {
  const placeOf = ({ location }: Found['related'][number]): string => `${location.file}:${location.line}`;
  const shown = alike.find(({ related }) => new Set(related.map(placeOf)).size > 1) ?? alike[0];
  const places = new Set(shown.related.map(placeOf));
  const others = alike.flatMap(({ related }) => related).filter((each) => places.size < places.add(placeOf(each)).size);
  return { ...shown, count: alike.reduce((sum, { count }) => sum + count, 0), related: [...shown.related, ...others] };
}

/** The finding is at the write that is not atomic, if there is one. */
function describe(trace: Trace, { first, second, offset, count }: Race): Found {
  const rankOf = (step: MemoryOperation): number => (isAtomic(step) ? 2 : isWrite(step) ? 0 : 1);
  const lineOf = ({ source }: MemoryOperation): number => trace.sources.line[source];
  const threadOf = ({ task }: MemoryOperation): number => trace.tasks.thread[task];
  const steps = [first.step, second.step].sort((a, b) => rankOf(a) - rankOf(b) || lineOf(a) - lineOf(b) || threadOf(a) - threadOf(b));
  const location = sourceLocation(trace, steps[0].source);
  return {
    id: findingId('dataRace', location, ''),
    severity: 'warning',
    name: '',
    location,
    count,
    message: translatableText(
      'Data race at byte {0} of shared memory: {1} and {2}, and neither happened before the other.',
      String(offset),
      ...steps.map((step) => accessText(trace, step)),
    ),
    evidence: steps.map(({ event }) => ({ kind: 'event', index: event })),
    related: steps.flatMap((step) => relatedAt(trace, step.source, accessText(trace, step))),
  };
}

function accessText(trace: Trace, step: MemoryOperation): TranslatableText {
  const [thread, code] = [threadName(trace, trace.tasks.thread[step.task]), nameOfSource(trace, step.source) || 'Atomics'];
  if (code.endsWith(']'))
    return isWrite(step) ? translatableText('{0} wrote {1}', thread, code) : translatableText('{0} read {1}', thread, code);
  return isWrite(step) ? translatableText('{0} wrote with {1}', thread, code) : translatableText('{0} read with {1}', thread, code);
}
