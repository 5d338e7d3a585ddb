// Finds the handlers of routes that ran twice for one request.

import { spanCode } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';

export function findRepeatedHandlers(trace: Trace): readonly Found[] {
  const { tasks, spans, strings } = trace;
  const repeats = observationsOf(trace, 'handlerRepeated').filter(
    ({ task, timeNs }) => !isProvokedByTest(trace, tasks.thread[task], timeNs),
  );
  const byHandler = Map.groupBy(repeats, ({ source }) => findingId('handlerRepeated', sourceLocation(trace, source), ''));
  return Array.from(byHandler, ([id, alike]) => {
    const [{ source, task, timeNs }] = alike;
    const owner = ownerAt(trace, task, timeNs);
    return {
      id,
      severity: 'warning',
      name: tasks.source[task] === 0 ? '' : strings[tasks.name[task]],
      location: sourceLocation(trace, source),
      count: alike.length,
      evidence: alike.map((each) => ({ kind: 'task', index: each.task })),
      message:
        owner?.basis === 'recorded' && spans.kind[owner.span] === spanCode.request
          ? translatableText('The handler of {0} ran twice for one request.', strings[spans.name[owner.span]])
          : translatableText('This handler ran twice for one request.'),
      suggestion: translatableText(
        'Look for a hook or middleware that passes the request on twice, for example one that returns a promise and also calls its callback.',
      ),
      related: [],
    };
  });
}
