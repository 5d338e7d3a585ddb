// Answers for which activity a job, message or call was sent.

import type { Send } from '../../model/trace/handoffs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import type { Owner } from './owners.ts';
import { remoteOwnerAt } from './remoteOwners.ts';

/** Null if the code worked for none, or that is unknown. */
export function ownerOfSend(trace: Trace, { fact }: Send): Owner | null {
  if (fact.activity === 0) return remoteOwnerAt(trace, fact.task, fact.timeNs);
  const span = spanOfFact(trace, fact);
  return span < 0 ? null : { span, basis: 'recorded' };
}
