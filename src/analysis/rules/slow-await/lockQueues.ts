// Finds the `await` because of which calls queued for a mutex.

import { coroutineCodes } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { WaitIndex } from '../../../model/trace/indexes.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { purposeOf } from '../../../model/words.ts';
import { wasIdle } from '../../account/wasIdle.ts';
import { threadHas } from '../../coverage.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { waitLength } from '../../time/selfTime.ts';
import { foundAt, nameOfTask } from '../../waitGraph/describeWaits.ts';
import { type LockUse, never } from '../../waitGraph/lock.ts';
import { isMutex } from '../../waitGraph/lockFacts.ts';
import { locksOf } from '../../waitGraph/lockUses.ts';
import { thresholds } from './thresholds.ts';

interface HeldWait {
  readonly hold: LockUse;
  readonly wait: WaitIndex;
}

const maxLocks = 5;

const queuedNs = ({ requestedNs, grantedNs }: LockUse): number => (grantedNs < never ? grantedNs - requestedNs : 0);

/** Checks the request of each mutex that was queued for longest. */
export function findLockQueues(trace: Trace): readonly Found[] {
  return locksOf(trace)
    .filter(({ thread }) => threadHas(trace, thread, 'level full'))
    .filter((lock) => lock.uses.some((use) => queuedNs(use) >= thresholds.minQueuedNs.value) && isMutex(trace, lock))
    .map(({ uses }) => uses.reduce((a, b) => (queuedNs(b) > queuedNs(a) ? b : a)))
    .sort((a, b) => queuedNs(b) - queuedNs(a))
    .slice(0, maxLocks)
    .flatMap((queued) => explainQueue(trace, queued) ?? []);
}

function explainQueue(trace: Trace, queued: LockUse): Found | null {
  const { lock, requestedNs, grantedNs } = queued;
  const slow = lock.uses
    .filter(({ holder, releasedNs }) => holder >= 0 && requestedNs < releasedNs && releasedNs <= grantedNs)
    .flatMap((hold) => waitsDuring(trace, hold))
    .filter(
      ({ wait }) => trace.waits.source[wait] !== 0 && waitLength(trace, wait) >= thresholds.minHeldWaitNs.value && !isPause(trace, wait),
    );
  const line = [...Map.groupBy(slow, ({ wait }) => trace.waits.source[wait]).values()].find(
    (own) => own.reduce((sum, { wait }) => sum + waitLength(trace, wait), 0) > (queuedNs(queued) * 2) / 3,
  );
  if (line === undefined || new Set(line.map(({ hold }) => hold)).size < thresholds.minHolds.value) return null;
  return wasIdle(trace, lock.thread, requestedNs, grantedNs) ? describeQueue(trace, queued, line) : null;
}

function waitsDuring(trace: Trace, hold: LockUse): readonly HeldWait[] {
  const own = waitsOf(trace, hold.holder);
  const first = countBefore(own.length, (at) => trace.waits.startNs.at(own[at]) < hold.grantedNs);
  const end = countBefore(own.length, (at) => trace.waits.endNs.at(own[at]) <= hold.releasedNs);
  return Array.from(own.slice(first, end), (wait) => ({ hold, wait }));
}

/** A holder that sleeps limits a rate on purpose. */
function isPause(trace: Trace, wait: WaitIndex): boolean {
  const { waits, events, tasks } = trace;
  const awaited = waits.awaited[wait];
  if (coroutineCodes.has(tasks.kind[awaited]))
    return (
      trace.sources.facts[waits.source[tasks.lastWait[awaited]]]?.role === 'pause' || purposeOf(nameOfTask(trace, awaited)) === 'pause'
    );
  return taskKinds[tasks.kind[events.task[waits.wokenBy[wait]]]] === 'timer';
}

function describeQueue(trace: Trace, queued: LockUse, line: readonly HeldWait[]): Found {
  const [{ hold, wait }] = line;
  const found = foundAt(trace, 'slowAwait', hold.holder, trace.waits.source[wait]);
  return {
    ...found,
    severity: 'information',
    count: line.length,
    message: translatableText(
      '{0} holds {1} during this await, so other calls waited up to {2} for the lock.',
      capitalizedFunctionName(found.name),
      nameOfSource(trace, hold.source),
      { ns: queuedNs(queued) },
    ),
    suggestion: translatableText('If this operation does not need the lock, release the lock first.'),
    related: relatedAt(trace, queued.source, translatableText('The other calls waited here')),
    evidence: [{ kind: 'wait', index: wait }],
  };
}
