// Finds the jobs and handlers that still ran when their library or their caller stopped waiting for them.

import { spanCode } from '../../model/codes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { observationsOf } from '../observations.ts';
import type { GiveUp } from './giveUp.ts';
import { workOfRequest } from './requestEnds.ts';

/** O(the tasks of those that are found). */
export function findExpiries(trace: Trace): readonly GiveUp[] {
  return observationsOf(trace, 'handlerExpired').flatMap((fact): GiveUp[] => {
    const request = spanOfFact(trace, fact);
    if (request < 0) return [];
    const kind = trace.spans.kind[request] === spanCode.rpc ? 'cancel' : 'expiry';
    const tasks = workOfRequest(trace, request, fact.timeNs);
    return [{ kind, thread: trace.spans.thread[request], atNs: fact.timeNs, source: 0, block: -1, request, tasks, spans: [], caller: -1 }];
  });
}
