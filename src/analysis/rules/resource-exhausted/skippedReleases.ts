// Finds the paths on which a callback such as that of `pool.connect((error, client, done) => …)` keeps what it got, if that did harm.

import { timerCodes } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { relatedAt } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { findSkips, sourceOfExit } from '../../hangs/skippedCallbacks.ts';
import { observationsOf } from '../../observations.ts';
import { foundAt, placeOf } from '../../waitGraph/describeWaits.ts';
import type { LockObservation } from '../../waitGraph/lock.ts';

/** A pool whose timer calls back has timed out, if the request had waited for `minTimeoutNs`. O(observations). */
export function findSkippedReleases(trace: Trace, minTimeoutNs: number): readonly Found[] {
  const { tasks } = trace;
  const skips = findSkips(trace).filter(({ task }) => !timerCodes.has(tasks.kind[task]));
  if (skips.length === 0) return [];
  const siteOf = ({ task, source }: LockObservation): string => `${tasks.thread[task]} ${source}`;
  const requests = Map.groupBy(observationsOf(trace, 'leaseRequested'), siteOf);
  return [...Map.groupBy(observationsOf(trace, 'leaseGranted'), siteOf)].flatMap(([site, grants]) => {
    const hasTimedOut = ({ task, timeNs }: LockObservation, at: number): boolean =>
      timerCodes.has(tasks.kind[task]) && timeNs - (requests.get(site)?.[at]?.timeNs ?? timeNs) >= minTimeoutNs;
    const failed = grants.findLast(hasTimedOut);
    if (failed === undefined) return [];
    const [holders, place] = [new Set(grants.map(({ task }) => task)), placeOf(trace, failed.source)];
    const lost = skips.filter(
      ({ task, timeNs, ownerSource }) => timeNs < failed.timeNs && holders.has(task) && placeOf(trace, ownerSource) === place,
    );
    return lost.map((skip): Found => {
      const values = [nameOfSource(trace, skip.source), nameOfSource(trace, failed.source)];
      return {
        ...foundAt(trace, 'exhausted', -1, sourceOfExit(trace, skip)),
        name: nameOfSource(trace, skip.ownerSource),
        severity: 'error',
        count: 1,
        message: translatableText(
          'This path does not call {0}, so it never releases the resource from {1}, and a later call gave up waiting.',
          ...values,
        ),
        suggestion: translatableText('Call {0} on every path, also before an early return.', values[0]),
        evidence: [{ kind: 'task', index: skip.task }],
        related: relatedAt(trace, failed.source, translatableText('It is acquired here')),
      };
    });
  });
}
