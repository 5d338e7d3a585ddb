// Finds what the run without delays has done and another run has not. A skipped callback leaves no promise waiting, but only such a gap.

import { type ScheduledRun, siteOf, userSteps } from '../model/schedule/schedule.ts';
import { linesOf, withoutDetails } from './run.ts';

/** Returns the printed lines and the kinds of callbacks that `run` has less often than `baseline`, sorted. */
export function listUndoneWork(run: ScheduledRun, baseline: ScheduledRun): readonly string[] {
  const done = Map.groupBy(workOf(run), (work) => work);
  const expected = Map.groupBy(workOf(baseline), (work) => work);
  return [...expected.keys()].filter((work) => (done.get(work)?.length ?? 0) < expected.get(work)!.length).sort();
}

/** The number of chunks of a stream varies by itself. */
function workOf({ output, schedule }: ScheduledRun): readonly string[] {
  const callbacks = schedule.threads.flatMap((thread) =>
    userSteps(thread)
      .filter(({ kind }) => kind !== 'data')
      .map(({ id, kind }) => `${kind} ${JSON.stringify(siteOf(thread, id)?.userCode)}`),
  );
  return [...linesOf(output).map(withoutDetails), ...callbacks];
}
