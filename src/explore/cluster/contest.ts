// Stages a contest for what only some servers do, such as to stand for election or to lead. Faults at random times rarely give one.
//
//   a tie          a  asks ─ cut off ─────┤                  a's messages are held until b asks too, and those between the two
//                  b                     asks ─ cut from a   stay held. So c gets both requests at once.
//
//   a succession   a  leads ── cut off ────────┤             a comes back just when b fails, and has missed all that b has done
//                  b                  leads ── cut off ───
//
// Who comes next, and when, shows only during the run. Its result has ordinary faults, so a replay needs no contest.

import type { FaultKind } from '../../model/kinds/faultKinds.ts';
import type { Fault, FaultPlan } from '../../model/schedule/faults.ts';
import { createRandom } from '../../model/schedule/random.ts';
import { type Injector, shorten } from './injector.ts';
import type { Knowledge } from './planFaults.ts';
import type { Occurrence, SimulatedNode, Stage } from './stage.ts';

/** What happens to a server that has taken over. The times count from its event. */
interface Turn {
  /** `isLink`: a partition from only its predecessor, or else from one other server. */
  readonly faults: readonly { readonly kind: FaultKind; readonly afterMs: number; readonly isLink?: boolean }[];
  /** When the faults of its predecessor end. */
  readonly healsMs: number;
}

export interface ContestPlan extends FaultPlan {
  /** `ms`: how long a fault lasts if nobody takes over. */
  readonly contest?: { readonly event: string; readonly turns: readonly Turn[]; readonly ms: number };
}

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

/** Returns a listener, which must get each occurrence before the injector does. */
export function stageContest({ contest }: ContestPlan, stage: Stage, injector: Injector): (occurrence: Occurrence) => void {
  const turns = [...(contest?.turns ?? [])];
  let holder: SimulatedNode | undefined;
  let ofHolder: readonly Fault[] = [];
  return ({ events, sender }) => {
    if (contest === undefined || turns.length === 0 || !events.includes(contest.event) || !sender.isPeer || sender === holder) return;
    const { event, ms } = contest;
    const { faults, healsMs } = turns.shift()!;
    for (const applied of injector.applied)
      if (ofHolder.includes(applied.planned)) shorten(applied, Math.floor(stage.nowMs + healsMs - applied.atMs) + 1);
    const other = holder ?? stage.nodes.find((node) => node.isPeer && node !== sender);
    const now = { event, nth: (injector.events.get(event)?.count ?? 0) + 1 };
    holder = sender;
    ofHolder = faults.map(({ kind, afterMs, isLink }) => {
      const when = afterMs === 0 ? now : { atMs: Math.ceil(stage.nowMs + afterMs) };
      return { kind, when, who: [sender.id], ms, ...(isLink && other && { peers: [other.id] }) };
    });
    for (const fault of ofHolder) injector.add(fault);
  };
}
