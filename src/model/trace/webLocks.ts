// Groups the observations of `navigator.locks` into requests, and these into locks.

import { entryOf } from '../entryOf.ts';
import type { Observation, ObservationKind } from '../facts/observations.ts';
import type { ThreadIndex } from './indexes.ts';
import type { Trace } from './trace.ts';

type WebLockKind = Extract<ObservationKind, `webLock${string}`>;

/** A step is absent if it has not happened, or lies in a gap. */
export type WebLockRequest = { readonly thread: ThreadIndex } & { readonly [Kind in WebLockKind]?: Observation<Kind> };

/** The requests for each lock in the order of their grants, followed by those without one. O(observations + requests log requests). */
export function groupWebLocks(
  { observations, tasks }: Pick<Trace, 'observations' | 'tasks'>,
  processOf: (thread: ThreadIndex) => number,
): readonly (readonly WebLockRequest[])[] {
  const requests = new Map<string, WebLockRequest>();
  for (const row of observations) {
    if (!row.kind.startsWith('webLock')) continue;
    const thread = tasks.thread[row.task]!;
    const request = entryOf(requests, `${thread} ${(row as Observation<WebLockKind>).request}`, () => ({ thread }));
    Object.assign(request, { [row.kind]: row });
  }
  const keyOf = (request: WebLockRequest): string | undefined => (request.webLockGranted ?? request.webLockRequested)?.key;
  const timeOf = (request: WebLockRequest): number => request.webLockGranted?.timeNs ?? Number.MAX_VALUE;
  const known = [...requests.values()].filter(keyOf).sort((a, b) => timeOf(a) - timeOf(b));
  return [...Map.groupBy(known, (request) => `${processOf(request.thread)} ${keyOf(request)}`).values()];
}
