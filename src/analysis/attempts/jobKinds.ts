// Lists the kinds of jobs in the undisturbed run of `explore --retry`, each with what keeps the search from checking it.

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

/** The messages of brokers count too, because they are delivered at least once. */
export function listJobKinds(trace: Trace): readonly JobKind[] {
  const deliveries = observationsOf(trace, 'handoffReceived').filter(({ handoff }) => handoff === 'job' || handoff === 'message');
  const attempts = deliveries.map((fact) => spanOfFact(trace, fact)).filter((span) => span >= 0);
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
