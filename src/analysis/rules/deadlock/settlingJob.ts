// Words a deadlock in which a job waits for a promise that a job behind it would settle.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { type Found, functionName } from '../../findings/rule.ts';
import { foundAt, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';

type Wording = Pick<Found, 'id' | 'name' | 'location' | 'message' | 'suggestion'>;

/** It is reported at the job that holds the slot, because that one must change. Null for any other cycle. */
export function describeSettlingJob(graph: WaitGraph, cycle: readonly WaitNode[]): Wording | null {
  const { trace } = graph;
  const [blocked] = cycle.flatMap((node) => graph.settlingJobs.get(node) ?? []);
  const holds = cycle.flatMap((node) => graph.holds.get(node) ?? []);
  if (blocked === undefined || holds.length !== 1 || holds[0].kind !== 'job') return null;

  const [{ requester, source }] = holds;
  return {
    ...foundAt(trace, 'deadlock', requester, source),
    message: translatableText(
      'Deadlock: the job of {0} keeps its slot of {1} until a promise settles, but the job that settles it ({2}) waits for that slot.',
      functionName(nameOfTask(trace, requester)),
      nameOfSource(trace, source),
      placeOf(trace, blocked.source),
    ),
    suggestion: translatableText(
      'Wait for the promise outside of the job. A job that returns a promise waits for it, so wrap it in an object.',
    ),
  };
}
