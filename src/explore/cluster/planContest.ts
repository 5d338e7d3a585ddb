// Draws the tie or the succession of a run. contest.ts has an example of each.

import type { FaultKind } from '../../model/kinds/faultKinds.ts';
import type { Fault } from '../../model/schedule/faults.ts';
import { createRandom } from '../../model/schedule/random.ts';
import type { ContestPlan, Turn } from './contest.ts';
import type { Knowledge } from './planFaults.ts';

/** One run in this many stages a contest, because independent faults rarely make two servers compete. */
const runsPerContest = 3;
const runsPerTie = 12;
const maxSuccessors = 3;
/** So that all turns fit into a run, and leave time to take over. */
const stepsPerRun = 12;
const tie: readonly Turn[] = [false, true].map((isLink) => ({ faults: [{ kind: 'partition', afterMs: 0, isLink }], healsMs: 0 }));

/** Undefined if the run with this seed is none. A tie is mostly for the first privilege, and a succession for the last. */
export function planContest(seed: number, kinds: readonly FaultKind[], knowledge: Knowledge): ContestPlan | undefined {
  const { privileges, servers, untilMs, maxFaultMs } = knowledge;
  if (seed % runsPerContest !== 0 || servers.length < 3 || privileges.length === 0 || !kinds.includes('partition')) return undefined;
  const random = createRandom(`contest ${seed}`);
  const rank = random() < 0.75 ? 0 : Math.floor(random() * privileges.length);
  const ms = maxFaultMs / 4;
  if (seed % runsPerTie === 0) {
    // The winner must not tell the others too soon.
    const ofWinner: Fault = { kind: 'partition', when: { event: privileges.at(-1)!, nth: 1 }, who: 'sender', ms };
    return { seed, faults: rank < privileges.length - 1 ? [ofWinner] : [], contest: { event: privileges[rank]!, turns: tie, ms } };
  }
  const stepMs = (): number => Math.ceil((random() * untilMs) / stepsPerRun);
  const stops = kinds.filter((kind) => kind === 'pause' || kind === 'crash');
  // A server fails by degrees: it may lose one link, then loses all, and then may stop.
  const turns = Array.from({ length: 1 + Math.floor(random() * maxSuccessors) }, (): Turn => {
    const link = random() < 0.5 ? [{ kind: 'partition', afterMs: stepMs(), isLink: true } as const] : [];
    const afterMs = (link[0]?.afterMs ?? 0) + stepMs();
    const stop = stops.filter(() => random() < 0.3).map((kind) => ({ kind, afterMs: afterMs + stepMs() }));
    return { faults: [...link, { kind: 'partition', afterMs }, ...stop], healsMs: afterMs };
  });
  return { seed, faults: [], contest: { event: privileges.at(-1 - rank)!, turns: [...turns, { faults: [], healsMs: stepMs() }], ms } };
}
