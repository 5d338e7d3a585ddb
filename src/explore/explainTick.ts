// Explains a failure that depends on whether the clock ticks between two readings.

import type { FailureExplanation } from '../model/schedule/report.ts';
import type { Schedule } from '../model/schedule/schedule.ts';
import { readingsOfTick } from '../model/schedule/ticks.ts';
import { translatableText } from '../model/texts/translatableText.ts';
import { describeOperation, eventOf } from './describeStep.ts';
import { delaysOf } from './shrink.ts';

/** Null unless one tick is the only delay of the two runs. */
export function explainTick(failing: Schedule, passing: Schedule): Omit<FailureExplanation, 'delays'> | null {
  const [delay, ...others] = [failing, passing].flatMap(delaysOf);
  const readings = delay && readingsOfTick(delay.id);
  if (readings === undefined || others.length > 0) return null;
  const failsWithTick = delaysOf(failing).length > 0;
  const thread = (failsWithTick ? failing : passing).threads.find(({ name }) => name === delay!.thread)!;
  const [earlier, later] = readings;
  const [ofEarlier, ofLater] = [describeOperation(thread, earlier), describeOperation(thread, later)];
  const first = translatableText('{0} is read', ofEarlier);
  const second = failsWithTick
    ? translatableText('the clock ticks before {0} is read', ofLater)
    : translatableText('{0} is read in the same millisecond', ofLater);
  return {
    sentence: translatableText('It fails when {0}, and {1}.', first, second),
    order: [eventOf(thread, earlier, first), eventOf(thread, later, second)],
  };
}
