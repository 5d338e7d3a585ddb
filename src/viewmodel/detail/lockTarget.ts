// Describes a wait for a lock between threads, with its holder.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { never } from '../../analysis/waitGraph/lock.ts';
import { holdersAt, threadOfUse, waitOfRequest } from '../../analysis/waitGraph/lockFacts.ts';
import { waitGraphOf } from '../../analysis/waitGraph/waitGraph.ts';
import { webLocksOf } from '../../analysis/waitGraph/webLockUses.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { eventCode } from '../../model/codes.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import type { Phrase } from '../../protocol/timelineSource.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { taskPhrase, threadPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';

/** By the wait that follows each of them in its task. */
const requestsOf = oncePerTrace((trace) => {
  const onCells = trace.waitedBuffers === undefined ? [] : [...waitGraphOf(trace).requests.values()].filter(({ kind }) => kind === 'cell');
  const uses = webLocksOf(trace)
    .flatMap((lock) => lock.uses)
    .concat(onCells);
  return new Map(uses.map((use) => [waitOfRequest(trace, use), use]));
});

/** Null for any other wait, and if the lock was free. */
export function lockPhrases(index: TraceIndex, wait: WaitIndex): Phrase[] | null {
  const { trace } = index;
  const { waits, events, sources } = trace;
  if (events.kind[waits.wokenBy[wait]] === eventCode.acquire) return [{ text: t('for the lock') }];
  const use = requestsOf(trace).get(wait);
  if (use === undefined) return null;
  // The task may have kept the promise of the request, and await something else.
  if (use.kind === 'job' && sources.line[waits.source[wait]] !== sources.line[use.source]) return null;
  const isOpen = Number.isNaN(waits.endNs.at(wait));
  const [hold] = holdersAt(use.lock, isOpen && use.grantedNs === never ? Number.MAX_VALUE : waits.startNs.at(wait));
  if (hold === undefined || use.grantedNs <= waits.startNs.at(wait) || (use.grantedNs === never && use.mayGiveUp && !isOpen)) return null;
  const thread = threadOfUse(trace, hold);
  const holder = thread === threadOfUse(trace, use) ? taskPhrase(index, hold.requester) : threadPhrase(trace, thread);
  if (use.grantedNs === never) return translatePhrases('for a lock held by {0}', holder);
  return translatePhrases(
    'for a lock held by {0} ({1}), and then for its own callback',
    holder,
    formatDuration(use.grantedNs - waits.startNs.at(wait)),
  );
}
