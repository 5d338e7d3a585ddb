// Adds to a finding about a slow `await` which command of a service it was for.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Found } from '../../findings/rule.ts';
import { adviceFor, describeServiceWait, type ServiceWait, serviceWaitOf } from '../../services/serviceWaits.ts';
import { maxWrappers } from './slowestLine.ts';

export function withService(trace: Trace, found: Found): Found {
  const [{ kind, index }] = found.evidence;
  const service = kind === 'wait' ? serviceBehind(trace, index) : null;
  if (service === null) return found;
  const message = translatableText('{0} It waited for {1}.', found.message, describeServiceWait(trace, service));
  return service.command.role === 'blocking' ? { ...found, message } : { ...found, message, suggestion: adviceFor(service) };
}

/** Level `watch` gives a command only to the innermost wait, which can be in a helper with a single `await`. */
function serviceBehind(trace: Trace, outer: WaitIndex): ServiceWait | null {
  const { waits, tasks } = trace;
  for (let wait = outer, depth = 0; depth <= maxWrappers; depth++) {
    const service = serviceWaitOf(trace, wait);
    if (service !== null || waits.awaited[wait] < 0) return service;
    wait = tasks.lastWait[waits.awaited[wait]];
    if (wait < 0 || waits.previous[wait] >= 0) break;
  }
  return null;
}
