// Gives a job the name that its sender has recorded.
//
// A thread records only those words of a job's name that its own source contains. So the worker of `queue.add('charge')` has
// `payments/:id`, while the sender has `payments/charge`.

import { spanCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { joinHandoffs } from '../../model/trace/handoffs.ts';
import type { ActivitySpan } from '../thread/activities.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { TraceTexts } from './traceTexts.ts';

const maskedWord = ':id';

/** O(activities), and O(observations + handoffs log handoffs) if a name is masked. */
export function nameJobs(replays: readonly ThreadReplay[], texts: TraceTexts, observations: readonly Observation[]): void {
  const isMasked = ({ kind, name }: ActivitySpan): boolean => kind === spanCode.job && texts.strings[name].includes(maskedWord);
  if (!replays.some(({ activities }) => activities.list.some(isMasked))) return;
  // `explore --retry` passes the name of a job back to its worker.
  if (observations.some(({ kind }) => kind === 'injectionStep')) return;

  const threads = replays.map(({ messages }) => ({ facts: messages.handoffFacts(), clockErrorNs: 0, gaps: [], hasWatched: false }));
  for (const { fact, thread, sends, candidates, basis } of joinHandoffs(threads).receives) {
    const span = replays[thread].activities.spanOf(fact.activity);
    if (span === undefined || !isMasked(span) || candidates !== 1 || basis !== 'recorded') continue;
    const { channel, name } = sends[0].fact;
    if (name !== '') span.name = texts.intern(`${channel}/${name}`);
  }
}
