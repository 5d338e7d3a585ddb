// The rule `not-awaited`: promises that nothing waited for, although it mattered.

import { IntegerColumn } from '../../../model/columns/integerColumn.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../../model/trace/indexes.ts';
import { factsAt, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Purpose, purposeOf } from '../../../model/words.ts';
import { runLengthOfFinding } from '../../findings/evidenceTime.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import { type Found, functionName, type Rule } from '../../findings/rule.ts';
import { type Consequence, consequenceOf, consequences } from './consequence.ts';
import { type UnawaitedCall, unawaitedCalls } from './unawaitedCalls.ts';

export const notAwaited: Rule = {
  name: 'not-awaited',
  question: 'Where is an await missing?',
  help: [
    'A call returned a promise that nothing awaited, and that had a consequence: the promise was used instead of its result, an error bypassed a `try` block, or the caller, its test or the process ended before the work was done. `forEach`, `filter` and event emitters never wait for an async callback. `return` without `await` leaves a `try` block immediately, and `await` does not wait for `pipe` or for a function that takes a callback.',
    'Add `await`. For an array, use `for … of` or `await Promise.all(items.map(…))`. If the call is meant to run in the background, write `void` before it or add a `catch` handler.',
    'A synchronous function may add a property to a promise and return it. A promise that is awaited later, also by the caller, is not reported. A call that only outlives its caller is not reported either, unless something else suggests a mistake. It gets a warning if it is the callback of an array method, if it failed, or if its caller prints that it is done. It gets information if the same function is awaited elsewhere. It also gets a warning if its name suggests a change (such as `save`), a setup that was missed (such as `connect`), or a pause (such as `sleep`).',
    'The rule is silent for names that suggest background work (such as `start`, `track` or `saveLater`) unless it failed or was cut off, and for the data of a `socket`. A `finally` block counts if it has a call such as `release` or `close`, or resets a flag or counter that the function raised before `try`, unless that is about the synchronous part of a call (such as `isBatching`). A resource of `using` counts if the returned call uses it, or if it is a lock. In a test that passes, a pending call counts only if it is an assertion or is named like a change.',
    'The rule needs level `full` and a recording without gaps. It checks the first 1,000 calls at each location, and under a debugger only inline array callbacks and awaits without a promise. In synchronous functions other than request handlers, tests and those that call `process.exit`, it checks only calls of async functions from the same file. It sees a destructured promise if all variables are undefined, or if both functions are async functions of your own code.',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'call',
  countsAllOccurrences: true,
  headlines: {
    result: (finding, trace) => translatableText('Ran for {0}, with a call that was not awaited', runLengthOfFinding(trace, finding)),
  },
  needs: 'level full',
  suggestion: translatableText('Add await, or void if the call is meant to run in the background.'),
  find: (trace) =>
    [...worstCallsBySource(trace)]
      .filter(({ tasks }) => tasks.length > 0)
      .sort((a, b) => a.rank - b.rank)
      .map((calls) => findingOf(trace, calls)),
};

/** The calls at one location that have its most certain consequence. */
interface WorstCalls {
  readonly purpose: Purpose;
  /** Index into `consequences`. */
  rank: number;
  first: UnawaitedCall;
  /** For each call: its task, or else its caller. */
  tasks: IntegerColumn;
}

function worstCallsBySource(trace: Trace): Iterable<WorstCalls> {
  const bySource = new Map<SourceIndex, WorstCalls>();
  for (const call of unawaitedCalls(trace)) {
    const create = (): WorstCalls => ({
      purpose: purposeOf(call.name),
      rank: consequences.length,
      first: call,
      tasks: new IntegerColumn(),
    });
    const worst = entryOf(bySource, call.source, create);
    const consequence = consequenceOf(trace, call, worst.purpose);
    if (consequence === null) continue;
    const rank = consequences.indexOf(consequence);
    if (rank < worst.rank) Object.assign(worst, { rank, first: call, tasks: new IntegerColumn() });
    if (rank === worst.rank) worst.tasks.push(call.task < 0 ? call.caller : call.task);
  }
  return bySource.values();
}

const messages: Record<Consequence, (name: string, caller: TranslatableText | string) => TranslatableText> = {
  predicate: (name) => translatableText('{0} does not await its callback: it tests the promise instead of the result.', name),
  value: (name) => translatableText('{0} is not awaited: its promise is used instead of its result.', name),
  predicateResult: (name) => translatableText('{0} returns a promise, which the array method tests instead of the result.', name),
  noPromise: (name) => translatableText('{0} returns no promise, so await did not wait for it to finish.', name),
  cleanedUp: (name) => translatableText('{0} is returned without await, so the finally block ran before it had finished.', name),
  disposed: (name) => translatableText('{0} is returned without await, so using disposed the resource before it had finished.', name),
  notReturned: (name) => translatableText('The callback does not return the promise of {0}, so nothing waited for it.', name),
  listener: (name) =>
    translatableText('{0} does not await its listener: the program reached its end while the listener was still waiting.', name),
  noPause: (name, caller) => translatableText('{0} is not awaited, so {1} did not pause.', name, caller),
  notCaught: (name) => translatableText('{0} is not awaited, so the try block did not catch its error.', name),
  cutOff: (name) => translatableText('{0} is not awaited: process.exit ended the program before it had finished.', name),
  testEnded: (name) => translatableText('{0} is not awaited: the test ended before it had finished.', name),
  overtaken: (name, caller) => translatableText('{0} is not awaited: {1} continued before it had finished.', name, caller),
  inconsistent: (name, caller) => translatableText('{0} is awaited elsewhere, but {1} returned without waiting for it.', name, caller),
};

const awaitFirst = translatableText('Get the results with await Promise.all(items.map(…)) first, and then test them.');
const returnAwait = translatableText('Write return await.');
const suggestions: Record<UnawaitedCall['use'], Rule['suggestion']> = {
  dropped: notAwaited.suggestion,
  'dropped in try': translatableText('Add await, or a catch handler if the call is meant to run in the background.'),
  'used as value': notAwaited.suggestion,
  iteration: translatableText('Use a for…of loop, or await Promise.all(items.map(…)).'),
  listener: translatableText('Read a stream with for await…of, and finish async work before the process exits.'),
  reducer: translatableText('Await the accumulator and the result, or use a for…of loop.'),
  predicate: awaitFirst,
  'predicate result': awaitFirst,
  'not returned': translatableText('Add return.'),
  'returned in try': returnAwait,
  'returned before cleanup': returnAwait,
  'returned before disposal': returnAwait,
  'awaited callback API': translatableText(
    'Use a version that returns a promise, such as pipeline from node:stream/promises, events.once or util.promisify.',
  ),
};

function findingOf(trace: Trace, { rank, first, tasks: calls }: WorstCalls): Found {
  const { tasks, strings } = trace;
  const { source, name, caller, task, use } = first;
  const consequence = consequences[rank];
  const location = sourceLocation(trace, source);
  const isCallback = factsAt(trace, source).passedTo !== undefined;
  return {
    id: findingId('notAwaited', location, name),
    severity: consequence === 'inconsistent' ? 'information' : 'warning',
    name,
    location,
    count: calls.length,
    message: messages[consequence](isCallback ? name : `${name}()`, functionName(strings[tasks.name[caller]])),
    suggestion: suggestions[use],
    evidence: Array.from({ length: calls.length }, (_, at) => ({ kind: 'task', index: calls.at(at) })),
    related: isCallback || task < 0 ? [] : relatedAt(trace, tasks.source[task], translatableText('The promise comes from here')),
  };
}
