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
import { type Injector, shorten } from './injector.ts';
import type { Occurrence, SimulatedNode, Stage } from './stage.ts';

/** What happens to a server that has taken over. The times count from its event. */
export interface Turn {
  /** `isLink`: a partition from only its predecessor, or else from one other server. */
  readonly faults: readonly { readonly kind: FaultKind; readonly afterMs: number; readonly isLink?: boolean }[];
  /** When the faults of its predecessor end. */
  readonly healsMs: number;
}

export interface ContestPlan extends FaultPlan {
  /** `ms`: how long a fault lasts if nobody takes over. */
  readonly contest?: { readonly event: string; readonly turns: readonly Turn[]; readonly ms: number };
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
