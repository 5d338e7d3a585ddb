// Lets a new second start between two readings of `Date`, which chance does only once in 1,000 ticks.
//
// A test computes the expiry of a token twice, in whole seconds, and both readings come 12 ms after its start. A run with a tick between
// them starts when the real clock shows .987, so they read .999 and .000. A schedule has the date of its start, so a replay reads the same.

import type { Plan } from '../model/schedule/contract.ts';
import { type LoggedThread, type Schedule, siteOf } from '../model/schedule/schedule.ts';
import { readingsOfTick, tickId, tickMs } from '../model/schedule/ticks.ts';
import type { Delay } from './shrink.ts';

/** Each aimed run first waits up to a second for the real clock, so a search has only a few. */
const maxAimedTicks = 8;

/** One tick for each pair of lines that read in turn. The user's own readings come before those of packages, such as a logger. */
export function aimTicks({ threads }: Schedule): readonly Delay[] {
  const ticks = threads.flatMap((thread: LoggedThread) =>
    Object.entries(thread.origins ?? {}).flatMap(([id, { previous }]) => {
      if (previous === undefined) return [];
      const readings = [previous, id].map((each) => ({ ...siteOf(thread, each), caller: thread.origins![each]?.caller }));
      const inPackages = readings.filter(({ call, userCode }) => call?.file !== userCode?.file).length;
      return [{ thread: thread.name, id: tickId(previous, id), ms: tickMs, lines: JSON.stringify(readings), inPackages }];
    }),
  );
  const firsts = [...Map.groupBy(ticks, ({ lines }) => lines).values()].map((group) => group[0]!);
  return firsts.sort((a, b) => a.inPackages - b.inPackages).slice(0, maxAimedTicks);
}

/** If a tick is the plan's only delay, the run without delays says when it comes. Other plans stay as they are. */
export function withNewSecond(plan: Plan, undelayed: Schedule): Plan {
  const [only, ...others] = Object.entries(plan.delays).flatMap(([thread, delays]) => Object.keys(delays).map((id) => ({ thread, id })));
  if (only === undefined || others.length > 0) return plan;
  const thread: LoggedThread | undefined = undelayed.threads.find(({ name }) => name === only.thread);
  const atMs = thread?.origins?.[readingsOfTick(only.id)?.[1] ?? '']?.atMs;
  return atMs === undefined ? plan : { ...plan, newSecond: { thread: only.thread, atMs: atMs + tickMs } };
}
