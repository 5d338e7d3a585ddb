// The rule `answered-twice`: HTTP responses that were written to after they had ended, and handlers that ran twice.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { findRepeatedHandlers } from './repeatedHandlers.ts';

export const answeredTwice: Rule = {
  name: 'answered-twice',
  question: 'Which code responded to the request first?',
  help: [
    'Code tried to respond to an HTTP request whose response had already ended. The client only gets the first response. The second one is lost, or throws `ERR_HTTP_HEADERS_SENT`.',
    'Typical causes are a missing `return` after an error response, and a timeout that responds while the handler is still working.',
    "At level `full`, the rule also reports a handler that runs twice for one request, even if the framework drops its second response. That happens after a hook of Fastify that returns a promise and also calls `done`. The handler must be written inside a call such as `app.post('/orders', …)`, with two parameters.",
    'The rule covers `node:http` and `node:https`, and frameworks that pass the second response on to them. On a busy server, the line of the first response is recorded only for some requests. The rule is silent during passing tests.',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'call',
  countsAllOccurrences: true,
  suggestion: translatableText('Return after the first response, or check headersSent before the second one.'),
  find(trace) {
    const bySecond = Map.groupBy(findAnswers(trace), ({ second }) => findingId('answeredTwice', second, ''));
    return findRepeatedHandlers(trace).concat(Array.from(bySecond, ([id, alike]) => describeAnswers(id, alike)));
  },
};

interface Answers {
  readonly first: SourceLocation | null;
  readonly second: SourceLocation;
  /** The function and the task of the second answer. */
  readonly name: string;
  readonly task: TaskIndex;
}

function findAnswers(trace: Trace): readonly Answers[] {
  return observationsOf(trace, 'secondAnswer').flatMap(({ source, firstSource, task, timeNs }) => {
    const second = sourceLocation(trace, source);
    if (second === null || isProvokedByTest(trace, trace.tasks.thread[task], timeNs)) return [];
    return [{ first: sourceLocation(trace, firstSource), second, name: trace.strings[trace.sources.name[source]], task }];
  });
}

function describeAnswers(id: string, alike: readonly Answers[]): Found {
  const { first, second, name } = alike.find((each) => each.first !== null) ?? alike[0];
  return {
    id,
    severity: 'warning',
    name,
    location: second,
    count: alike.length,
    evidence: alike.map(({ task }) => ({ kind: 'task', index: task })),
    message:
      first === null
        ? translatableText('A second response was sent at {0}, after the first had ended.', shortLocation(second))
        : translatableText('A request got two responses: first at {0}, then at {1}.', shortLocation(first), shortLocation(second)),
    related: first === null ? [] : [{ location: first, message: translatableText('The first response was sent here') }],
  };
}
