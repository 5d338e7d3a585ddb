// Finds the first step at which a replay differs from its recording.

import type { DecidingEvent } from '../model/schedule/report.ts';
import { maxSteps, type Schedule, type ScheduledRun, userSteps } from '../model/schedule/schedule.ts';
import { describeAlike, describeScheduleStep } from './describeStep.ts';

export interface Divergence {
  /** Counts the steps of its thread from 1. */
  readonly step: number;
  readonly steps: number;
  readonly expected: DecidingEvent;
  /** Null if the thread has ended before, or never started. */
  readonly found: DecidingEvent | null;
  /** An earlier step at which other bytes arrived than were recorded, which may be the reason. */
  readonly otherData: DecidingEvent | null;
}

/** Such a replay says nothing about its recording, whatever its result is. A process that is ended by another one may get less far. */
export function hasDiverged(recording: Pick<ScheduledRun, 'schedule' | 'ended'>, replay: ScheduledRun): boolean {
  if (replay.hasLeftSchedule || !keepsOrderOfCommands(recording.schedule, replay.schedule)) return true;
  const divergence = findDivergence(recording.schedule, replay.schedule);
  if (divergence === null) return false;
  const hasWaitedInVain = replay.ended === 'timeLimit' && recording.ended !== 'timeLimit';
  return divergence.found !== null || hasWaitedInVain;
}

/** Each thread can keep its own order while the commands of two threads change places. */
function keepsOrderOfCommands(recording: Schedule, replay: Schedule): boolean {
  const pairs = recording.threads.flatMap(({ name, turns = {} }) => {
    const replayed = replay.threads.find((thread) => thread.name === name)?.turns ?? {};
    return Object.entries(turns).flatMap(([id, { number }]) => (replayed[id] ? [{ recorded: number, now: replayed[id].number }] : []));
  });
  pairs.sort((a, b) => a.recorded - b.recorded);
  return pairs.slice(1).every(({ now }, index) => now > pairs[index]!.now);
}

/** Returns null if all recorded steps ran in their order. A thread in which another step ran comes before one that only ended early. */
export function findDivergence(recording: Schedule, replay: Schedule): Divergence | null {
  const divergences = recording.threads.flatMap((recorded): Divergence[] => {
    // Without origins, as a stored schedule is, so that both sides get the same names.
    const replayed = { ...recorded, steps: [], ...replay.threads.find(({ name }) => name === recorded.name), origins: {} };
    const [expected, found] = [userSteps(recorded), userSteps(replayed)];
    const index = expected.findIndex(({ id }, at) => id !== found[at]?.id);
    if (index < 0 || (found[index] === undefined && replayed.steps.length >= maxSteps)) return [];
    // The bytes from a database always differ, because they have the id of the session.
    const changed = expected.slice(0, index).find(({ data, answers }, at) => !answers && String(data) !== String(found[at]!.data));
    const isNumbered = found[index] !== undefined && describeAlike(recorded, expected[index]!, replayed, found[index]);
    return [
      {
        step: index + 1,
        steps: expected.length,
        expected: describeScheduleStep(recorded, expected[index]!, isNumbered),
        found: found[index] === undefined ? null : describeScheduleStep(replayed, found[index], isNumbered),
        otherData: changed === undefined ? null : describeScheduleStep(recorded, changed),
      },
    ];
  });
  return divergences.find(({ found }) => found !== null) ?? divergences[0] ?? null;
}
