// Lists the kinds of jobs in the undisturbed run of `explore --retry`, each with what keeps the search from checking it.

import type { Observation } from '../../model/facts/observations.ts';
import type { UncheckedJob } from '../../model/schedule/retryReport.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanOfFact } from '../activities/taskActivities.ts';
import { handlersOfSend, sendsOf } from '../attribution/handoffs.ts';
import { observationsOf } from '../observations.ts';
import { nameOfSentJob } from './effects.ts';
import { chosenJobsOf } from './injections.ts';

export interface JobKind {
  readonly name: string;
  readonly obstacle: UncheckedJob | undefined;
}

export function listJobKinds(trace: Trace): readonly JobKind[] {
  const deliveries = observationsOf(trace, 'handoffReceived').filter((fact) => spanOfFact(trace, fact) >= 0);
  const attempts = deliveries.filter(canBeRepeated).map((fact) => spanOfFact(trace, fact));
  const handled = new Set(attempts.map((span) => trace.strings[trace.spans.name[span]]));
  const chosen = Map.groupBy(chosenJobsOf(trace), ({ job }) => job);
  const obstacleOf = (name: string): UncheckedJob | undefined => {
    if (!chosen.has(name)) return 'library';
    return chosen.get(name)!.some(({ canRunAgain }) => canRunAgain) ? undefined : 'onlyOnce';
  };

  const waiting = sendsOf(trace).filter((send) => send.fact.handoff === 'job' && handlersOfSend(trace, send).length === 0);
  const notHandled = new Set(waiting.map(nameOfSentJob).filter((name) => !handled.has(name)));
  return [
    ...Array.from(handled, (name) => ({ name, obstacle: obstacleOf(name) })),
    ...Array.from(notHandled, (name): JobKind => ({ name, obstacle: 'notHandled' })),
  ];
}

/** Redis delivers a publication or an item of a list at most once. Only the entries of its streams have an id. */
function canBeRepeated({ handoff, library, idKey }: Observation<'handoffReceived'>): boolean {
  return handoff === 'job' || (handoff === 'message' && (library !== 'Redis' || idKey !== 0));
}
