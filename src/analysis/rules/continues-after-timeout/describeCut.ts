// Words the findings about work that a shutdown has cut short.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { CutWork } from '../../abandoned/cutShort.ts';
import { type Evidence, findingId, relatedAt } from '../../findings/finding.ts';
import { type Found, functionName } from '../../findings/rule.ts';

export function describeCut(trace: Trace, work: CutWork): Found {
  const { closing, request, call, wait, isHarmful } = work;
  const { spans, tasks, waits, strings } = trace;
  const name = request < 0 ? strings[tasks.name[call]] : strings[spans.name[request]];
  const location = sourceLocation(trace, closing.source);
  const rows: readonly Evidence[] = [
    { kind: 'wait', index: wait },
    { kind: 'span', index: request },
    { kind: 'task', index: call },
  ];
  const there =
    closing.kind === 'resource' ? translatableText('The work failed here') : translatableText('The work was still waiting here');
  return {
    id: findingId('cutShort', location, ''),
    severity: isHarmful ? 'warning' : 'information',
    name: strings[tasks.name[closing.task]] ?? '',
    location,
    count: 1,
    message: messageOf(work, functionName(name)),
    suggestion: translatableText('Stop accepting work, wait for the work in progress, and only then close what it uses.'),
    evidence: rows.filter(({ index }) => index >= 0),
    related: relatedAt(trace, work.source ?? waits.source[wait] ?? 0, there),
  };
}

function messageOf({ closing, shutdown }: CutWork, victim: TranslatableText | string): TranslatableText {
  const after = { ns: closing.atNs - shutdown.atNs };
  const start = shutdown.signal || translatableText('the start of the shutdown');
  if (closing.kind === 'exit')
    return translatableText('The process exited {0} after {1}, while {2} was still in progress.', after, start, victim);
  if (closing.kind === 'connection')
    return translatableText(
      'The server closed the connection of {0} {1} after {2}, before its response was complete.',
      victim,
      after,
      start,
    );
  if (closing.isPool) return translatableText('The shutdown called {0} while {1} still needed the pool.', closing.name, victim);
  if (closing.name !== '')
    return translatableText('The shutdown closed the connection to {0} while {1} still needed it.', closing.name, victim);
  return translatableText('The shutdown closed a connection or stream while {0} still needed it.', victim);
}
