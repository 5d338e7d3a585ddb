// Finds the streams, requests and child processes that are in a state which causes a hang if it lasts.
//
// These states have records of their own. Released traces have only those, and a thing can be blocked although it has no history.

import { type ObstacleKind, obstacleKinds } from '../../model/facts/observations.ts';
import type { SourceIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { recordedThingsOf } from './recordedThings.ts';
import { stateAt, type Thing } from './thing.ts';

export interface Blocked {
  readonly kind: ObstacleKind;
  readonly thread: ThreadIndex;
  /** See `Thing.id`. It is 0 for requests and responses, and in the traces of releases up to 7. */
  readonly id: number;
  /** See the observation of that kind. */
  readonly source: SourceIndex;
  readonly fromNs: Nanoseconds;
  /** When its victim gave up; null if the state has lasted. */
  readonly abandonedNs: Nanoseconds | null;
  /** For a request: when its first handler got it, and when it arrived. 0 if unknown. */
  readonly receivedNs: Nanoseconds;
  readonly requestNs: Nanoseconds;
}

/** Those whose state has not passed, or only when their victim gave up. O(observations) once per trace. */
export const blockedThingsOf: (trace: Trace) => readonly Blocked[] = oncePerTrace((trace) => {
  const found = new Map<number, Blocked>();
  for (const row of observationsOf(trace, 'obstacleCleared', ...obstacleKinds)) {
    const thread = trace.tasks.thread[row.task];
    const key = thread * 2 ** 32 + row.obstacle;
    const known = found.get(key);
    if (row.kind !== 'obstacleCleared') {
      const { receivedNs, requestNs } = row.kind === 'unansweredRequest' ? row : { receivedNs: 0, requestNs: 0 };
      found.set(key, {
        kind: row.kind,
        id: 'thing' in row ? row.thing : 0,
        thread,
        source: row.source,
        fromNs: row.timeNs,
        abandonedNs: null,
        receivedNs,
        requestNs,
      });
    } else if (row.isAbandoned && known !== undefined) found.set(key, { ...known, abandonedNs: row.timeNs });
    else found.delete(key);
  }
  return [...found.values()];
});

const emittersOf = oncePerTrace((trace) => recordedThingsOf(trace).filter(({ emitted }) => emitted !== undefined));

/** For a write that is stuck: the listener that has got a stream from the same stream, and has not read it. 0 if there is none. */
export function listenerOfUnreadPart(trace: Trace, { thread, source, id }: Blocked, atNs: Nanoseconds): SourceIndex {
  const own = sourceLocation(trace, source);
  const isThere = (other: SourceLocation | null): boolean => other !== null && other.file === own?.file && other.line === own.line;
  const hasSameLine = (thing: Thing): boolean =>
    isThere(thing.location) || thing.steps.some((each) => each.step === 'pipe' && isThere(sourceLocation(trace, each.source)));
  const isStuck = (thing: Thing): boolean =>
    thing.thread === thread && stateAt(thing, atNs)?.step === 'writing' && (id === 0 ? hasSameLine(thing) : thing.id === id);
  const unread = emittersOf(trace)
    .filter(isStuck)
    .flatMap(({ emitted = [] }) => emitted)
    .find((part) => stateAt(part, atNs)?.step === 'unread');
  return unread?.steps.find(({ step }) => step === 'handOver')?.source ?? 0;
}
