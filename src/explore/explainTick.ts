// Explains a failure that depends on whether the clock ticks between two readings.

import type { FailureExplanation } from '../model/schedule/report.ts';
import type { LoggedThread, Schedule } from '../model/schedule/schedule.ts';
import { type Readings, readingsOfTick } from '../model/schedule/ticks.ts';
import { translatableText } from '../model/texts/translatableText.ts';
import { describeReading } from './describeStep.ts';
import { delaysOf } from './shrink.ts';

/** Null unless one tick is the only delay of the two runs. */
export function explainTick(failing: Schedule, passing: Schedule, outermost?: Readings): Omit<FailureExplanation, 'delays'> | null {
  const [delay, ...others] = [failing, passing].flatMap(delaysOf);
  const readings = delay && readingsOfTick(delay.id);
  if (readings === undefined || others.length > 0) return null;
  const failsWithTick = delaysOf(failing).length > 0;
  const [ofFailing, ofPassing]: (LoggedThread | undefined)[] = [failing, passing].map(({ threads }) =>
    threads.find(({ name }) => name === delay!.thread),
  );
  const thread = { ...(ofFailing ?? ofPassing)!, sites: { ...ofPassing?.sites, ...ofFailing?.sites } };
  const [earlier, later] = outermost ?? readings;
  if (!failsWithTick && thread.origins?.[earlier]?.atMs !== thread.origins?.[later]?.atMs) return null;
  const [ofEarlier, ofLater] = [describeReading(thread, earlier, later), describeReading(thread, later, earlier)];
  const first = translatableText('{0} is read', ofEarlier.text);
  const second = failsWithTick
    ? translatableText('the clock ticks before {0} is read', ofLater.text)
    : translatableText(
        '{0} is read in the same millisecond. Computing takes no time under the scheduler, so this failure is real only if the code between them can be that fast',
        ofLater.text,
      );
  return {
    sentence: translatableText('It fails when {0}, and {1}.', first, second),
    order: [
      { ...ofEarlier, text: first },
      { ...ofLater, text: second },
    ],
  };
}
