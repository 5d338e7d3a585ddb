// Adds to a finding about a slow `await` which command of a service it was for.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Found } from '../../findings/rule.ts';
import { adviceFor, describeServiceWait, serviceWaitOf } from '../../services/serviceWaits.ts';

export function withService(trace: Trace, found: Found): Found {
  const [{ kind, index }] = found.evidence;
  const service = kind === 'wait' ? serviceWaitOf(trace, index) : null;
  if (service === null) return found;
  const message = translatableText('{0} It waited for {1}.', found.message, describeServiceWait(trace, service));
  return service.command.role === 'blocking' ? { ...found, message } : { ...found, message, suggestion: adviceFor(service) };
}
