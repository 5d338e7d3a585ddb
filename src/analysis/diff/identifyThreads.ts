// Identifies threads by their creator and their script, and recognizes those of a test runner.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace/trace.ts';
import { testsOf } from '../activities/tests.ts';
import { type Identities, withoutIds } from './identities.ts';

export interface ThreadIdentity {
  readonly key: number;
  /** Of the worker or the process. */
  readonly name: string;
  readonly isRunner: boolean;
}

/** By thread. O(spans + threads log threads). */
export function identifyThreads(trace: Trace, identities: Identities): readonly ThreadIdentity[] {
  const { threads, lanes, spans, strings } = trace;
  const tests = Map.groupBy(testsOf(trace), (test) => spans.thread[test]);
  const runners = findRunners(trace);
  const next = identities.createCounter();
  const found: ThreadIdentity[] = [];
  for (const [index, thread] of [...threads.entries()].sort(([, a], [, b]) => spawnedAt(trace, a) - spawnedAt(trace, b))) {
    const lane = lanes[thread.lane];
    const { name } = (thread.threadId === 0 ? lanes[lane.parent] : undefined) ?? lane;
    // A runner starts its workers in any order, and the first thread is the same whatever its name.
    const firstTest = tests.get(index)?.[0];
    const role = firstTest === undefined ? scriptOf(name) : identities.stableText(strings[spans.name[firstTest]]);
    const key = next(found[thread.creator]?.key ?? 0, identities.of('thread', thread.creator < 0 ? '' : role));
    found[index] = { key, name: thread.node?.name || name, isRunner: runners.has(index) };
  }
  return found;
}

/** Without the process id or number that distinguishes lanes with the same name. */
function scriptOf(name: string): string {
  return withoutIds(name.replace(/ (\(pid \d+\)|#\d+)$/, ''));
}

function spawnedAt({ events }: Trace, thread: Thread): number {
  const spawn = events.cause[eventAt(thread, 1)] ?? -1;
  return spawn < 0 ? thread.startNs : events.timeNs.at(spawn);
}

/** The threads that run no tests themselves, but have started a thread that does. */
export function findRunners(trace: Trace): ReadonlySet<ThreadIndex> {
  const { threads, spans } = trace;
  const withTests = new Set(testsOf(trace).map((test) => spans.thread[test]));
  const creators = new Set<ThreadIndex>();
  for (const thread of withTests) {
    for (let at = threads[thread].creator; at >= 0 && !creators.has(at); at = threads[at].creator) creators.add(at);
  }
  return new Set([...creators].filter((thread) => !withTests.has(thread)));
}
