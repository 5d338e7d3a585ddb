// The rule `flag-left-set`: a flag that a call did not reset, so that later calls were turned away.

import type { Observation } from '../../../model/facts/observations.ts';
import type { ExitKind } from '../../../model/kinds/exitKinds.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { isUserSource } from '../../../model/userCode.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import { isInFailedTest, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { sourceOfExit } from '../../hangs/skippedCallbacks.ts';
import { observationsOf } from '../../observations.ts';
import { isStillRunning, reachesEnd } from '../../traceEnd.ts';
import { mergeAlike, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import { isOverdue } from '../../waitGraph/overdue.ts';

type Row = Observation<'flagLeft' | 'flagTested' | 'flagChanged'>;

export const flagLeftSet: Rule = {
  name: 'flag-left-set',
  question: 'Which flag was never reset?',
  help: [
    'A function sets a flag such as `busy`, does its work, and resets the flag. One call left in between, by an error or an early `return`. Later calls found the flag set, and nothing changed it until the end of the run. The finding is at the line that set it, and shows where the call left, where the error was created, and which check turned the others away.',
    'Reset the flag in a `finally` block, or in the `finally` callback of the promise.',
    'A flag is a variable or field that a function checks, assigns and later resets, also in a callback. It may be a counter, a pending promise, or a key in a `Set`, `Map` or object. Its name does not matter. Two strings that are each assigned under their own condition are states, and not a flag. A computed value that is stored after an `await`, such as `id = reply.id`, is not a flag, unless the function then awaits that variable or field itself. So a promise that is stored there and awaited only through another name, or in a `Promise.race`, is missed. A value that is reset only after a failure is meant to stay unless the call throws. If the flag is reset in a `then` callback, the rule sees an error only if the same chain also has an error handler. It does not work under a debugger. The locks of libraries are reported by [resource-exhausted](resource-exhausted.md).',
  ].join('\n\n'),
  severity: 'warning',
  needs: 'no gaps',
  causes: 'hang',
  suggestion: translatableText('Reset it in a finally block, so that no path can skip that.'),
  find(trace) {
    const rows = observationsOf(trace, 'flagLeft', 'flagTested', 'flagChanged');
    const flags = Map.groupBy(rows, ({ task, flag }) => `${trace.tasks.thread[task]} ${flag}`).values();
    return mergeAlike([...flags].flatMap((history) => describe(trace, history)));
  },
};

const texts: Readonly<Record<ExitKind, (place: string) => TranslatableText>> = {
  throw: (place) => translatableText('an error at {0}', place),
  caught: (place) => translatableText('an error that was caught at {0}', place),
  return: (place) => translatableText('the return at {0}', place),
  end: (place) => translatableText('the branch at {0}', place),
};

function describe(trace: Trace, history: readonly Row[]): readonly Found[] {
  const left = history.findLast((row) => row.kind === 'flagLeft');
  const last = history.at(-1)!;
  if (left === undefined || last.kind !== 'flagTested') return [];
  const thread = trace.tasks.thread[left.task];
  // What a passing test leaves behind can be why a later one fails.
  if (!reachesEnd(trace, thread) || (isProvokedByTest(trace, thread, left.timeNs) && !isInFailedTest(trace, thread, last.timeNs)))
    return [];
  const sinceNs = history.findLast(({ kind }) => kind !== 'flagTested')!.timeNs;
  const isError = left.exit === 'throw' || left.exit === 'caught';
  // Other code may be about to reset it, most likely after a `return`.
  const mayBeEarly =
    (isStillRunning(trace, thread) || !isError || history.some(({ kind }) => kind === 'flagChanged')) && !isOverdue(trace, thread, sinceNs);
  if (mayBeEarly || last.count < (isError ? 1 : 2)) return [];
  const [flag, location, exit] = [
    nameOfSource(trace, left.ownerSource),
    sourceLocation(trace, left.ownerSource),
    sourceOfExit(trace, left),
  ];
  const cause =
    left.exit === 'throw' && placeOf(trace, exit) === placeOf(trace, left.ownerSource)
      ? translatableText('an error')
      : texts[left.exit](placeOf(trace, exit));
  const created = isUserSource(trace, left.errorSource) && left.errorSource !== exit ? left.errorSource : 0;
  const tests = history.filter(({ kind, timeNs }) => kind === 'flagTested' && timeNs >= sinceNs);
  return [
    {
      id: findingId('flagLeft', location, flag),
      severity: 'warning',
      name: nameOfTask(trace, left.task),
      location,
      count: 1,
      evidence: [{ kind: 'task', index: left.task }],
      explains: tests.map(({ task }) => ({ kind: 'task', index: task })),
      message:
        last.count === 1
          ? translatableText('{0} was set here and never reset, because of {1}. A later check found it still set.', flag, cause)
          : translatableText(
              '{0} was set here and never reset, because of {1}. At least {2} later checks found it still set.',
              flag,
              cause,
              { count: last.count },
            ),
      related: [
        ...relatedAt(trace, exit === left.ownerSource ? 0 : exit, translatableText('The call exited here without resetting it')),
        ...relatedAt(trace, created, translatableText('The error was created here')),
        ...relatedAt(trace, last.source, translatableText('Later calls found it set here')),
      ],
    },
  ];
}
