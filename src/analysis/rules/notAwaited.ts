// The rule `not-awaited`: promises that nothing waited for, although it mattered.

import { sourceLocation } from '../../model/sourceLocation.ts';
import type { Trace } from '../../model/trace.ts';
import { type TranslatableText, translatableText } from '../../model/translatableText.ts';
import { type Consequence, consequenceOf, consequences } from '../awaits/consequence.ts';
import { purposeOf } from '../awaits/purpose.ts';
import { relatedAt } from '../awaits/relatedAt.ts';
import { type UnawaitedCall, unawaitedCalls } from '../awaits/unawaitedCalls.ts';
import { findingId } from '../finding.ts';
import { type Found, functionName, type Rule } from '../rule.ts';

export const notAwaited: Rule = {
  name: 'not-awaited',
  question: 'Where is an await missing?',
  help: [
    'A call returned a promise that nothing awaited, and that had a consequence: the promise was used instead of its result, an error bypassed a `try` block, or the caller, its test or the process ended before the work was done. `forEach` and `filter` never wait for an async callback.',
    'Add `await`. For an array, use `for … of` or `await Promise.all(items.map(…))`. If the call is meant to run in the background, write `void` before it or add a `catch` handler.',
    'That a call outlives its caller is reported only for array callbacks, for names that suggest a change (such as `save`), if the caller prints that it is done or fails before a setup (such as `connect`) has finished, and for functions that are awaited elsewhere. The rule needs level `full` and a recording without gaps. It checks the first 1,000 calls at each location, and under a debugger only array callbacks. In synchronous functions that don’t call `process.exit`, it checks only calls of async functions from the same file. It sees a destructured promise only if both functions are async functions of your own code.',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: translatableText('Add await, or void if the call is meant to run in the background.'),
  find: (trace) =>
    [...Map.groupBy(unawaitedCalls(trace), ({ source }) => source).values()]
      .flatMap((calls) => {
        const purpose = purposeOf(calls[0].name);
        const byConsequence = Map.groupBy(calls, (call) => consequenceOf(trace, call, purpose));
        const rank = consequences.findIndex((each) => byConsequence.has(each));
        return rank < 0 ? [] : [{ rank, calls: byConsequence.get(consequences[rank])! }];
      })
      .sort((a, b) => a.rank - b.rank)
      .map(({ rank, calls }) => findingOf(trace, consequences[rank], calls)),
};

const messages: Record<Consequence, (name: string, caller: TranslatableText | string) => TranslatableText> = {
  predicate: (name) => translatableText('{0} does not await its callback: it tests the promise instead of the result.', name),
  value: (name) => translatableText('{0} is not awaited: its promise is used instead of its result.', name),
  noPause: (name, caller) => translatableText('{0} is not awaited, so {1} did not pause.', name, caller),
  notCaught: (name) => translatableText('{0} is not awaited, so the try block did not catch its error.', name),
  cutOff: (name) => translatableText('{0} is not awaited: process.exit ended the program before it had finished.', name),
  testEnded: (name) => translatableText('{0} is not awaited: the test ended before it had finished.', name),
  overtaken: (name, caller) => translatableText('{0} is not awaited: {1} continued before it had finished.', name, caller),
  inconsistent: (name, caller) => translatableText('{0} is awaited elsewhere, but {1} returned without waiting for it.', name, caller),
};

function findingOf(trace: Trace, consequence: Consequence, calls: readonly UnawaitedCall[]): Found {
  const { tasks, strings } = trace;
  const [{ source, name, caller, task, use }] = calls;
  const location = sourceLocation(trace, source);
  const isCallback = use === 'iteration' || use === 'predicate';
  return {
    id: findingId('notAwaited', location, name),
    severity: consequence === 'inconsistent' ? 'information' : 'warning',
    name,
    location,
    count: calls.length,
    message: messages[consequence](isCallback || name.endsWith(')') ? name : `${name}()`, functionName(strings[tasks.name[caller]])),
    suggestion: isCallback ? translatableText('Use a for…of loop, or await Promise.all(items.map(…)).') : notAwaited.suggestion,
    evidence: calls.map((call) => ({ kind: 'task', index: call.task < 0 ? call.caller : call.task })),
    related: isCallback || task < 0 ? [] : relatedAt(trace, tasks.source[task], translatableText('The promise comes from here')),
  };
}
