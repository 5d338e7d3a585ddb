// The rule `invariant-violated`: a predicate of the user is false on a consistent cut of the states of the nodes.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { checkInvariants, type InvariantResult } from '../../nodes/checkInvariants.ts';
import { graphOf } from '../../nodes/graphOf.ts';
import { verdictOf } from '../../simulation.ts';

export const invariantViolated: Rule = {
  name: 'invariant-violated',
  question: 'Do the states of the nodes break an invariant?',
  help: [
    'A function of your [file of invariants](docs/reference/annotations.md#invariants) has returned false for the states that the nodes have published. The finding is at the change that completed the earliest such cut, and opens the Messages view there.',
    'It is an error if the nodes had these states at the same time in this run. It is a warning if they could have had them in another order of the same events, because no message orders them. That is not a bug if the algorithm relies on clocks, as leases do, or on files, databases or shared memory.',
    'The rule runs only with `check --invariants FILE`, or in VS Code.',
    'A run of `explore --faults` needs no file, because its trace has its verdict. The rule then also reports a command that has failed, and a cluster that has not finished after its faults.',
  ].join('\n\n'),
  severity: 'error',
  suggestion: translatableText('In the Messages view, follow the messages that led to these states.'),
  headlines: { abort: ({ severity, message }) => (severity === 'error' ? message : null) },
  find: (trace) =>
    checkInvariants(trace)
      // An uncaught error has its own rule.
      .filter(({ points, label }) => points.length > 0 && (label === undefined || verdictOf(trace)!.failure !== 'error'))
      .map((checked) => describe(trace, checked)),
};

function describe(trace: Trace, { name, result, message, points }: InvariantResult): Found {
  const events = points.map((point) => graphOf(trace).points.event[point]);
  return {
    id: findingId('invariant', null, name),
    severity: result === 'violated' ? 'error' : 'warning',
    name: '',
    location: sourceLocation(trace, trace.events.source[events[0]]),
    count: 1,
    message,
    evidence: events.map((index) => ({ kind: 'event', index })),
    related: events.flatMap((event) => {
      const location = sourceLocation(trace, trace.events.source[event]);
      return location === null
        ? []
        : [{ location, message: translatableText('States at the violation: {0}', trace.strings[trace.events.name[event]]) }];
    }),
  };
}
