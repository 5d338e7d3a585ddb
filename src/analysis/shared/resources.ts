// The one list of what the calls of a run share: rows, keys, channels, connections, files, streams, locks and fields.

import type { ThingStep } from '../../model/kinds/thingKinds.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { recordedThingsOf } from '../things/recordedThings.ts';
import type { HistoryEntry, Thing } from '../things/thing.ts';
import type { Lock } from '../waitGraph/lock.ts';
import { locksOf } from '../waitGraph/lockUses.ts';
import { connectionResourcesOf, dataResourcesOf } from './commandResources.ts';
import { fieldResourcesOf } from './fieldResources.ts';
import { fileResourcesOf } from './fileResources.ts';
import type { Resource, Use, Verb } from './resource.ts';

/** A stream keeps the order of its writes, so two of them don't conflict. */
const streamVerbs: Readonly<Partial<Record<ThingStep, Verb>>> = { write: 'append', listen: 'read', end: 'close', destroy: 'close' };

/** O(commands + observations) once per trace. Only a failure and a request for a history need it. */
export const resourcesOf: (trace: Trace) => readonly Resource[] = oncePerTrace((trace) => [
  ...dataResourcesOf(trace),
  ...connectionResourcesOf(trace),
  ...fileResourcesOf(trace),
  ...recordedThingsOf(trace).flatMap((thing) => (thing.kind === 'stream' ? resourceOfStream(trace, thing) : [])),
  ...locksOf(trace).flatMap((lock) => resourceOfLock(trace, lock) ?? []),
  ...fieldResourcesOf(trace),
]);

function resourceOfStream(trace: Trace, { name, location, steps }: Thing): Resource {
  const uses = steps.flatMap((step): readonly Use[] => {
    const { task, source, timeNs } = step;
    const verb = task < 0 ? undefined : streamVerbOf(step);
    return verb === undefined
      ? []
      : [{ verb, thread: trace.tasks.thread[task], task, source, startNs: timeNs, endNs: timeNs, step: step.step }];
  });
  return { kind: 'stream', name, location, uses };
}

/** Node.js itself ends and destroys each stream that is done. Those steps have no line. */
function streamVerbOf({ step, source }: HistoryEntry): Verb | undefined {
  return source === 0 ? undefined : streamVerbs[step];
}

/** A call such as `pool.query()` has no record of its grant or its release. Undefined if the lock has only such uses. */
function resourceOfLock(trace: Trace, lock: Lock): Resource | undefined {
  const uses = lock.uses
    .filter(({ kind }) => kind !== 'internal')
    .map(
      ({ requester, source, requestedNs, grantedNs, releasedNs }): Use => ({
        verb: 'lock',
        thread: trace.tasks.thread[requester],
        task: requester,
        source,
        startNs: requestedNs,
        endNs: grantedNs,
        releasedNs,
      }),
    );
  return uses.length === 0 ? undefined : { kind: 'lock', name: nameOfSource(trace, uses[0].source), location: null, uses };
}
