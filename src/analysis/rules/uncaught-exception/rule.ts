// The rule `uncaught-exception`: errors that no code caught.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { adviceForAssertion } from '../../failures/assertions.ts';
import { findFailures } from '../../failures/findFailures.ts';
import type { Rule } from '../../findings/rule.ts';

export const uncaughtException: Rule = {
  name: 'uncaught-exception',
  question: 'Which errors were not caught?',
  help: [
    'An error was thrown in a callback or in top-level code, and no `try` block caught it. By default, Node.js then ends the process. A `try` block around the call that scheduled a callback does not help: catch the error inside the callback.',
    'The finding shows where the error was created. Its related locations lead back through the callers and emitters on the stack, and through the timers, ticks and async functions that started the work. They also name a write that had not ended when the failed code read its file, and the calls of the same `Promise.all` that were still in progress.',
    'A failed assertion needs no `try` block. It means that [a result is wrong](docs/guides/values.md#other-causes-of-a-wrong-result).',
    'The finding is only a warning if the run succeeded anyway. It is information if the error ended a worker whose creator listens for `error`, or if a passing test provoked it. In a successful run without recorded tests, it is also information if it went to a listener that was added with `once`, or ended a child process that is not a server.',
  ].join('\n\n'),
  severity: 'error',
  causes: 'error',
  // The problem of a callback is at the error that it threw.
  timedRow: ([row, next]) => (row.kind === 'task' && next?.kind === 'event' ? next : row),
  suggestion: null,
  find: (trace) =>
    findFailures(trace, 'uncaughtException').map((found) => ({
      ...found,
      message: translatableText('Uncaught error: {0}', found.error),
      suggestion: adviceForAssertion(found),
    })),
};
