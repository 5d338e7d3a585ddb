// Plans two runs that make two nodes do the same thing at once. Random timeouts prevent that in almost all other runs.
//
//   first run     a  ask ─ paused ────────────────────      the pause shows who asks next, and when
//                 b                      ask
//   second run    a  ask ─ paused ────────┤ goes on         the same run, until both go on together
//                 b                      ask                the messages between them are held, so neither knows of its rival
//
// The state that the first run has reached last is presumed to be their goal. Whoever gets there first has all its messages held.

import type { FaultPlan } from '../../model/schedule/faults.ts';
import type { Knowledge } from './planFaults.ts';
import type { ClusterRun } from './simulation.ts';

/** One in so many runs starts a contest. */
const runsPerContest = 6;
/** Frequent messages are routine, such as heartbeats. */
const maxEvents = 6;
/** A few round trips, in which the rival catches up. */
const lagMs = 8;

/** Undefined if the run with this seed is none. Consecutive contests take the rarest messages in turn. */
export function planLead(seed: number, { events, servers, maxFaultMs }: Knowledge): FaultPlan | undefined {
  if (seed % runsPerContest !== 0 || servers.length < 3) return undefined;
  const sends = [...events].filter(([event, { isBetweenPeers }]) => event.startsWith('send ') && isBetweenPeers);
  const rare = sends.sort(([, a], [, b]) => a.count - b.count).slice(0, maxEvents);
  const [event] = rare[(seed / runsPerContest) % rare.length] ?? [];
  return event === undefined
    ? undefined
    : { seed, faults: [{ kind: 'pause', when: { event, nth: 1 }, who: 'sender', ms: maxFaultMs / 4 }] };
}

/** Undefined if no other server has sent the same message during the pause. */
export function planContest({
  plan,
  applied: [pause],
  occurrences,
  events,
}: Pick<ClusterRun, 'plan' | 'applied' | 'occurrences' | 'events'>): FaultPlan | undefined {
  if (pause === undefined || !('event' in pause.fault.when)) return undefined;
  const [{ event }, leader] = [pause.fault.when, pause.nodes[0]!];
  const sends = occurrences.get(event) ?? [];
  const at = sends.findIndex(({ sender }) => sender.isPeer && sender.actor !== leader);
  const ms = Math.ceil((sends[at]?.message?.atMs ?? Number.POSITIVE_INFINITY) - pause.atMs) + lagMs;
  if (ms >= pause.fault.ms) return undefined;
  const cut = { kind: 'partition', when: { event, nth: at + 1 }, who: 'sender', peers: [leader.id], ms: pause.fault.ms } as const;
  const goal = [...events.keys()].findLast((each) => each.startsWith('state '));
  const ofWinner = goal === undefined ? [] : [{ kind: 'partition', when: { event: goal, nth: 1 }, who: 'sender', ms: cut.ms } as const];
  return { seed: plan.seed, faults: [{ ...pause.fault, ms }, cut, ...ofWinner] };
}
