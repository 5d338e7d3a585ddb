// Finds the two readings of `Date` that a program compares, when others lie between them.
//
// Lines 2 and 5 must read the same time, and lines 3 and 4 only log it. The search has found a tick between 3 and 4. One between 2 and 3
// has the same outcome, and so has one between 4 and 5, but none further out. So the readings that decide are those of lines 2 and 5.

import type { LoggedThread } from '../model/schedule/schedule.ts';
import { type Readings, tickId } from '../model/schedule/ticks.ts';

/** @param thread - from the run without a tick. @param decides - whether this tick has the same outcome as the one that was found */
export async function widenTick(thread: LoggedThread, found: Readings, decides: (tick: string) => Promise<boolean>): Promise<Readings> {
  const gaps = Object.entries(thread.origins ?? {}).flatMap(([id, { previous }]): Readings[] => (previous ? [[previous, id]] : []));
  const index = gaps.findIndex(([, later]) => later === found[1]);
  if (index < 0) return found;
  const [earlier] = await findFarthest(gaps.slice(0, index + 1).reverse(), decides);
  const [, later] = await findFarthest(gaps.slice(index), decides);
  return [earlier, later];
}

/** The first gap is known to decide. The distance doubles until one does not, and is then bisected. */
async function findFarthest(gaps: readonly Readings[], decides: (tick: string) => Promise<boolean>): Promise<Readings> {
  let [inside, outside] = [0, gaps.length];
  while (outside - inside > 1) {
    const next = Math.min(2 * inside + 1, (inside + outside) >> 1);
    if (await decides(tickId(...gaps[next]!))) inside = next;
    else outside = next;
  }
  return gaps[inside]!;
}
