// The rule `sequential-awaits`: independent calls that are awaited one after another.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Evidence, findingId } from '../../findings/finding.ts';
import { relatedAt } from '../../findings/relatedAt.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { findSeries, type Series } from './series.ts';

/** A test checks what happens in a certain order. */
const testCallback = /^(?:\w+\.)?(?:test|it)(?:\.\w+)?\(/;

export const sequentialAwaits: Rule = {
  name: 'sequential-awaits',
  question: 'Which awaits could run together, and what would it save?',
  help: [
    'A function awaits calls one after another, although none of them uses the result of another: in consecutive statements, or once for each item of a loop (the N+1 problem). The estimate assumes that the calls don’t slow each other down.',
    'Start the calls together and await `Promise.all`, or request all items in one call. For a long list, limit how many run at once.',
    'The rule reports only calls whose results are used, and only if at least 25 ms can be saved. A call counts if it waited only for timers and for reading calls, such as `fetch`, `readFile` or `query`. A name such as `getUser` is taken at its word, and one that suggests a change, such as `createUser`, silences the rule. It is silent for loops that can end early or carry a value to the next iteration, and for the code of tests. It can’t see dependencies inside the called functions.',
  ].join('\n\n'),
  severity: 'information',
  needs: 'level full',
  suggestion: translatableText('Start the calls together with Promise.all, or combine them into one request.'),
  find: (trace) =>
    [...Map.groupBy(findSeries(trace), ({ steps }) => trace.waits.source[steps[0]]).values()]
      .map((all) => ({ all, typical: all.sort((a, b) => a.savingNs - b.savingNs)[all.length >> 1] }))
      .sort((a, b) => b.typical.savingNs - a.typical.savingNs)
      .map(({ all, typical }) => findingOf(trace, typical, all))
      .filter(({ name }) => !testCallback.test(name)),
};

function findingOf(trace: Trace, { steps, durationNs, savingNs }: Series, all: readonly Series[]): Found {
  const { waits, tasks, sources, strings } = trace;
  const [first, ...others] = new Set(steps.map((wait) => waits.source[wait]));
  const name = strings[tasks.name[waits.task[steps[0]]]];
  const location = sourceLocation(trace, first);
  const values = [capitalizedFunctionName(name), { count: steps.length }, { ns: durationNs - savingNs }, { ns: durationNs }];
  return {
    id: findingId('sequentialAwaits', location, name),
    severity: 'information',
    name,
    location,
    count: all.length,
    message:
      others.length === 0
        ? translatableText(
            '{0} awaits {1} calls of {4} one after another: together they could take {2} instead of {3}.',
            ...values,
            sources.facts[first].callee ?? '',
          )
        : translatableText('{0} awaits {1} independent calls one after another: together they could take {2} instead of {3}.', ...values),
    evidence: steps.map((index) => ({ kind: 'wait', index })),
    explains: all
      .flatMap((series) => series.steps)
      .flatMap((index): Evidence[] => [
        { kind: 'wait', index },
        ...(waits.awaited[index] < 0 ? [] : [{ kind: 'task', index: waits.awaited[index] } as const]),
      ]),
    related: others.flatMap((source) => relatedAt(trace, source, translatableText('This call does not use the earlier results'))),
  };
}
