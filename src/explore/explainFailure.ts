// Explains a failure in one sentence, and says what has to be slow for it.

import type { DecidingEvent, FailureExplanation } from '../model/schedule/report.ts';
import { beforeStart, type Schedule } from '../model/schedule/schedule.ts';
import type { Readings } from '../model/schedule/ticks.ts';
import { translatableText } from '../model/texts/translatableText.ts';
import { type DecidingPair, findDecidingPair } from './decidingPair.ts';
import { describeAlike, describeCall, describeOperation, describeScheduleStep, eventOf } from './describeStep.ts';
import { explainTick } from './explainTick.ts';
import { findJoinedChunk } from './joinedChunk.ts';
import type { Run } from './run.ts';
import { type Delay, delaysOf, isPause, sumOf } from './shrink.ts';

const maxListedDelays = 5;

/** @param samples - runs that differ from these two in the duration of one delay; empty if shrinking has not got that far */
export function explainFailure(failing: Run, passing: Run, samples: readonly Run[], readings?: Readings): FailureExplanation {
  const delays = describeDelays(failing.schedule, passing.schedule);
  const tick = explainTick(failing.schedule, passing.schedule, readings);
  if (tick !== null) return { ...tick, delays };
  const joined = samples.length === 0 ? null : findJoinedChunk(failing, passing, samples);
  if (joined !== null) {
    const operation = describeCall(joined.thread, joined.step.id);
    return {
      sentence: translatableText('It fails when the data on the connection of {0} arrives in other chunks.', operation),
      order: null,
      delays,
    };
  }
  const pair = samples.length === 0 ? null : findDecidingPair(failing, passing, samples);
  return { ...(pair === null ? unknownOrder : explainPair(pair)), delays };
}

export function explainPair(pair: DecidingPair): Omit<FailureExplanation, 'delays'> {
  const isNumbered = describeAlike(pair.failing, pair.first, pair.passing, pair.second);
  // Calls are numbered as in the passing run.
  const usualFirst = pair.passing.steps.find(({ lineage }) => lineage === pair.first.lineage);
  const first =
    usualFirst === undefined
      ? describeScheduleStep(pair.failing, pair.first, isNumbered)
      : describeScheduleStep(pair.passing, usualFirst, isNumbered);
  const order = [first, describeScheduleStep(pair.passing, pair.second, isNumbered)] as const;
  return { sentence: translatableText('It fails when {0} before {1}.', order[0].text, order[1].text), order };
}

export const unknownOrder: FailureExplanation = {
  sentence: translatableText('It fails in this schedule, but the two events whose order causes the failure were not found.'),
  order: null,
  delays: [],
};

/** Replaces the sentence of `unknownOrder` if two traces show an order that the search has not found. */
export const unprovenOrder: FailureExplanation['sentence'] = translatableText('Whether this order causes the failure is unknown.');

export const dependsOnRandom: FailureExplanation = {
  sentence: translatableText(
    'The result depends on Math.random, not on timing: the program always failed with one seed, and always passed with another.',
  ),
  order: null,
  delays: [],
};

/** If the run without delays is the failing one, an operation has to be fast instead. */
function describeDelays(failing: Schedule, passing: Schedule): readonly DecidingEvent[] {
  const [ofFailing, ofPassing] = [delaysOf(failing), delaysOf(passing)];
  if (Math.max(ofFailing.length, ofPassing.length) > maxListedDelays) return [];
  if (sumOf(ofFailing) > sumOf(ofPassing)) return ofFailing.map((delay) => describeDelay(failing, delay));
  const [delay, ...others] = ofPassing;
  if (delay === undefined || others.length > 0 || isPause(passing, delay)) return [];
  const thread = passing.threads.find(({ name }) => name === delay.thread)!;
  const text = translatableText('{0} is fast. It passes if that takes {1} longer.', describeOperation(thread, delay.id), {
    ns: delay.ms * 1e6,
  });
  return [eventOf(thread, delay.id, text)];
}

function describeDelay(schedule: Schedule, delay: Delay): DecidingEvent {
  const thread = schedule.threads.find(({ name }) => name === delay.thread)!;
  const id = delay.id.replace(beforeStart, '');
  const [operation, duration] = [describeOperation(thread, id), { ns: delay.ms * 1e6 }];
  if (id !== delay.id) return eventOf(thread, id, translatableText('The thread pauses for {1} before it calls {0}.', operation, duration));
  if (isPause(schedule, delay))
    return eventOf(thread, id, translatableText('The thread pauses for {1} when {0} is due.', operation, duration));
  if (thread.steps.some((step) => step.id === id && step.kind === 'connection'))
    return eventOf(thread, id, translatableText('A connection to {0} arrives {1} later.', operation, duration));
  return eventOf(thread, id, translatableText('{0} takes {1} longer.', operation, duration));
}
