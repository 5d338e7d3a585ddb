// The rule `context-lost`: work ran without the `AsyncLocalStorage` store of the code that requested it.

import type { Observation } from '../../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { accessFindings, type Occurrence } from '../../races/accessFindings.ts';
import { findEmptyReads } from './emptyReads.ts';

export const contextLost: Rule = {
  name: 'context-lost',
  question: 'Where did AsyncLocalStorage lose its store?',
  help: [
    'An `AsyncLocalStorage` follows promises and timers, but not callbacks that wait in a queue, a pool or an event emitter. These run in the context of the code that calls them, so `getStore()` returns nothing, or the store of another request. The same happens to the jobs of a batch.',
    'Wrap the callback in `AsyncResource.bind`, or read the store first and pass it on with the job.',
    'For a queue that is created with a worker function, as by `async.queue` or `fastq`, the finding is at that function, and shows where the job was queued. The queue, its worker and the call that adds the job must be in one file, and each job must be added on its own.',
    'A named function is followed through any queue, emitter or library, if its file does nothing with it but pass it to calls. It is reported where it finds the store empty, although each of these calls had one.',
    'At level `full`, the rule also reports an empty `getStore()` in a request that has called `run` or `enterWith`, if a later event of that request has led to the read. That happens behind a body parser that calls `next` from its listener for `end`. Both calls must be in functions of your code.',
    'The rule sees callbacks that are written inside a call, and `for…of` loops over jobs, if they call `getStore()` directly or through functions of the same file. A callback may also call a function that is imported from another of your files. The rule then checks only the `AsyncLocalStorage` that was created last. It is silent if the callback gets a new store, if there was none to lose, or if it is passed to a function with a name such as `detach`.',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'overlap',
  suggestion: translatableText('Wrap the callback in AsyncResource.bind, or pass the store on with the job.'),
  find: (trace) => accessFindings(trace, 'contextLost', occurrencesOf(trace), unexplainedReads(trace)),
};

type Loss = Observation<'missingContext' | 'foreignContext'>;

function* occurrencesOf(trace: Trace): Generator<Occurrence, void> {
  for (const loss of observationsOf(trace, 'missingContext', 'foreignContext')) {
    const related = [[loss.queuedSource, translatableText('The job was queued here')] as const];
    yield { source: loss.source, severity: 'warning', message: messageOf(trace, loss), tasks: [loss.task], related };
  }
}

/** A callback that is known to have lost its store says more than the reads in it. */
function unexplainedReads(trace: Trace): readonly Occurrence[] {
  const explained = new Set(observationsOf(trace, 'missingContext').map(({ task }) => task));
  return [...findEmptyReads(trace)].filter(({ tasks }) => !explained.has(tasks[0]));
}

function messageOf(trace: Trace, { kind, source, step }: Loss): TranslatableText {
  const name = nameOfSource(trace, source);
  if (step === 'batch') {
    return translatableText('The jobs of a batch share one AsyncLocalStorage context, instead of using their callers’ contexts.');
  }
  if (step === 'work') {
    return kind === 'missingContext'
      ? translatableText('A job of {0} ran here without the AsyncLocalStorage store of its caller.', name)
      : translatableText('A job of {0} ran here with the AsyncLocalStorage store of another caller.', name);
  }
  return kind === 'missingContext'
    ? translatableText('The callback passed to {0} ran without the AsyncLocalStorage store of its caller.', name)
    : translatableText('The callback passed to {0} ran with the AsyncLocalStorage store of another caller.', name);
}
