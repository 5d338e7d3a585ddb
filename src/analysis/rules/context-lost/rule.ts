// The rule `context-lost`: work ran without the `AsyncLocalStorage` store of the code that requested it.

import type { ObservationIndex } from '../../../model/trace/indexes.ts';
import { contextSteps } from '../../../model/kinds/accessKinds.ts';
import { observationKinds } from '../../../model/kinds/observationKinds.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { observationsOf } from '../../observations.ts';
import { accessedName, accessFindings, type Occurrence } from '../../races/accessFindings.ts';
import type { Rule } from '../../findings/rule.ts';

export const contextLost: Rule = {
  name: 'context-lost',
  question: 'Where did AsyncLocalStorage lose its store?',
  help: [
    'An `AsyncLocalStorage` follows promises and timers, but not callbacks that wait in a queue, a pool or an event emitter. These run in the context of the code that calls them, so `getStore()` returns nothing, or the store of another request. The same happens to the jobs of a batch.',
    'Wrap the callback in `AsyncResource.bind`, or read the store first and pass it on with the job.',
    'The rule sees callbacks that are written inside a call, and `for…of` loops over jobs, if they call `getStore()` directly or through functions of the same file. Callbacks can also call it through functions of your other files with names such as `log` or `getContext`, for the storage that was created last. It is silent if the callback gets a new store, or if there was none to lose.',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: translatableText('Wrap the callback in AsyncResource.bind, or pass the store on with the job.'),
  find: (trace) =>
    accessFindings(
      trace,
      'contextLost',
      observationsOf(trace, 'missingContext', 'foreignContext').map((row) => occurrenceOf(trace, row)),
    ),
};

function occurrenceOf(trace: Trace, row: ObservationIndex): Occurrence {
  const { source, task } = trace.observations;
  return { source: source[row], severity: 'warning', message: messageOf(trace, row), tasks: [task[row]], related: [] };
}

function messageOf(trace: Trace, row: ObservationIndex): TranslatableText {
  const { kind, source, value } = trace.observations;
  const name = accessedName(trace, source[row]);
  if (contextSteps[value[row]] === 'batch') {
    return translatableText('The jobs of a batch share one AsyncLocalStorage context, instead of those of their callers.');
  }
  return observationKinds[kind[row]] === 'missingContext'
    ? translatableText('The callback passed to {0} ran without the AsyncLocalStorage store of its caller.', name)
    : translatableText('The callback passed to {0} ran with the AsyncLocalStorage store of another caller.', name);
}
