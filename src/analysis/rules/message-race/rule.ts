// The rule `message-race`: the order in which two results or messages arrived decided the value of shared state.

import { entryOf } from '../../../model/entryOf.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { EventIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf } from '../../../model/trace/runs.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { countEventsBefore, eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { eventKinds } from '../../../model/vocabulary.ts';
import { areConcurrent, indexClocks } from '../../clocks/clocks.ts';
import { traceHas } from '../../coverage.ts';
import { isWithinLimit, limited } from '../../cutSearches.ts';
import type { Rule } from '../../findings/rule.ts';
import { accessFindings, type Occurrence } from '../../races/accessFindings.ts';
import { type Conflict, conflictsOf } from '../../races/accessPairs.ts';
import { partWithContacts } from '../../runContacts.ts';

export const messageRace: Rule = {
  name: 'message-race',
  question: 'Did the order of two messages decide a result?',
  help: [
    'Two results or messages overwrote the same state with different values, so the one that arrived last won. It is a warning if the result of an older call replaced the result of a newer one, as in a search box that shows the hits for an earlier query. It is information if two `message` handlers did so, and neither message was sent before the other according to their vector clocks: another run can have the other result.',
    'Number the requests or messages and ignore outdated ones, cancel the older request, or keep one value for each sender.',
    'The rule is silent if the code reads the old value or checks shared state first, and for names such as `lastResult`, which are meant to hold whatever came last. It sees only assignments in the function that receives the result or message, and for results also in setters of the same file.',
  ].join('\n\n'),
  severity: 'warning',
  needs: 'level full',
  suggestion: translatableText('Number the requests or messages, and ignore those that are out of date.'),
  find: (trace) => accessFindings(trace, 'messageRace', staleResults(trace), unorderedMessages(trace)),
};

const maxMessagePairs = 200;
/** Between a receive and the write of its handler. */
const maxEvents = 32;

function* staleResults(trace: Trace): Generator<Occurrence, void> {
  for (const { second, other } of conflictsOf(trace, 'response')) {
    const { source, task } = second;
    if (trace.tasks.parent[other.task] === task) continue;
    yield {
      source,
      severity: 'warning',
      message: translatableText(
        'The late result of an older call overwrote the result of a newer call in {0}.',
        nameOfSource(trace, source),
      ),
      tasks: [task, other.task],
      related: [],
    };
  }
}

/** By the main thread of their run. */
function firstMessageConflicts(trace: Trace): ReadonlyMap<ThreadIndex, readonly Conflict[]> {
  const byRun = new Map<ThreadIndex, Conflict[]>();
  for (const conflict of conflictsOf(trace, 'message')) {
    const own = entryOf(byRun, programThreadOf(trace, conflict.thread), () => []);
    if (isWithinLimit(trace, own.length, maxMessagePairs, 'pairs of messages')) own.push(conflict);
  }
  return byRun;
}

function unorderedMessages(trace: Trace): readonly Occurrence[] {
  const conflicts = [...firstMessageConflicts(trace)].flatMap(([run, own]) => {
    const part = partWithContacts(trace, [run]);
    // A gap, or level `watch`, can hide the message that orders two others.
    return part.threads.length > 1 && traceHas(part, 'whole life') && traceHas(part, 'level full') ? own : [];
  });
  if (conflicts.length === 0) return [];
  const clocks = indexClocks(trace);
  const isRace = ({ thread, second, other }: Conflict): boolean => {
    const [earlier, later] = [sendBefore(trace, thread, other.timeNs), sendBefore(trace, thread, second.timeNs)];
    return earlier >= 0 && later >= 0 && areConcurrent(clocks, earlier, later);
  };
  return limited(trace, conflicts, maxMessagePairs, 'pairs of messages')
    .filter(isRace)
    .map(({ second: { source, task }, other }) => ({
      source,
      severity: 'information',
      message: translatableText('The value of {0} depends on which of two concurrent messages arrives last.', nameOfSource(trace, source)),
      suggestion: messageRace.suggestion,
      tasks: [task, other.task],
      related: [[other.source, translatableText('The other write is here.')]],
    }));
}

/** The send of the last message that the thread received before a time; −1 if unknown. */
function sendBefore(trace: Trace, thread: ThreadIndex, timeNs: number): EventIndex {
  const last = countEventsBefore(trace, trace.threads[thread], timeNs);
  for (let sequence = last; sequence > Math.max(0, last - maxEvents); sequence--) {
    const event = eventAt(trace.threads[thread], sequence);
    if (eventKinds[trace.events.kind[event]] === 'receive') return trace.events.cause[event];
  }
  return -1;
}
