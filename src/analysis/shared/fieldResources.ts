// Groups the recorded uses of variables, fields and entries of maps by their place.

import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Resource, Use } from './resource.ts';

/** Only the places that several calls have used, and one of them has written. O(observations) once per trace. */
export const fieldResourcesOf: (trace: Trace) => readonly Resource[] = oncePerTrace((trace) => {
  const { thread } = trace.tasks;
  const byPlace = Map.groupBy(observationsOf(trace, 'fieldUsed'), ({ task, place }) => `${thread[task]} ${place}`);
  return [...byPlace.values()].flatMap((rows): readonly Resource[] => {
    const write = rows.find(({ isWrite }) => isWrite);
    if (write === undefined || rows.every(({ task }) => task === write.task)) return [];
    const uses = rows.map(
      ({ isWrite, task, source, timeNs }): Use => ({
        verb: isWrite ? 'write' : 'read',
        thread: thread[task],
        task,
        source,
        startNs: timeNs,
        endNs: timeNs,
      }),
    );
    return [{ kind: 'field', name: nameOfSource(trace, write.source), location: null, uses }];
  });
});
