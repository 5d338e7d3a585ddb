// The rule `unhandled-rejection`: promises that were rejected without a handler.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { adviceForAssertion } from '../../failures/assertions.ts';
import { type Failure, findFailures } from '../../failures/findFailures.ts';
import { functionName, type Rule } from '../../findings/rule.ts';

const addHandler = translatableText('Await the promise in a try block, or add a catch handler.');

export const unhandledRejection: Rule = {
  name: 'unhandled-rejection',
  question: 'Which rejected promises had no handler?',
  help: [
    'A promise was rejected, and no code was waiting for it or had added a `catch` handler. By default, Node.js then ends the process.',
    'The finding shows where the error was created. Its related locations lead back through the callers and emitters on the stack, and through the timers, ticks and async functions that started the work.',
    'A failed assertion needs no handler. It means that [a result is wrong](docs/guides/values.md#other-causes-of-a-wrong-result).',
    'Its severity is lowered in the same cases as for `uncaught-exception`, such as a run that succeeded anyway.',
  ].join('\n\n'),
  severity: 'error',
  causes: 'error',
  suggestion: addHandler,
  find: (trace) =>
    findFailures(trace, 'unhandledRejection').map((found) => ({
      ...found,
      message: messageOf(found),
      suggestion: adviceForAssertion(found) ?? (found.location === null ? null : addHandler),
      ...(isInvalidModule(found) && { message: translatableText('Uncaught error: {0}', found.error), suggestion: null }),
    })),
};

/** Node.js also reports a module that fails to compile or link as a rejection. */
function isInvalidModule({ name, error, location }: Failure): boolean {
  return (
    /^SyntaxError: (?:The requested module|Named export) /.test(error) ||
    (error.startsWith('SyntaxError') && name === '' && location === null)
  );
}

function messageOf({ name, error, count }: Failure): TranslatableText {
  const once =
    name === ''
      ? translatableText('Unhandled rejection: {0}', error)
      : translatableText('Unhandled rejection in {0}: {1}', functionName(name), error);
  return count === 1 ? once : translatableText('{0} ({1} times)', once, { count });
}
