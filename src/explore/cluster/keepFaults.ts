// Keeps the faults of a run when further ones are added, and tells of those that did not happen.

import { messageFaults } from '../../model/kinds/faultKinds.ts';
import type { Fault, FaultPlan } from '../../model/schedule/faults.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { AppliedFault } from './injector.ts';
import type { ClusterRun } from './simulation.ts';
import type { Occurrence } from './stage.ts';
import { distinctNames } from './tellFailure.ts';

const maxListed = 8;
/** A fault that is tied to a time comes before all events of that time, but one that is tied to an event comes after it. */
const justAfterMs = 0.001;

/**
 * An added fault can renumber or remove the event to which another one is tied: if the first vote is lost, the second becomes the first.
 * A fault then follows its message. If that is gone, a fault of a node keeps its time, and a fault of a message can't happen.
 */
export async function addFaults(
  original: FaultPlan,
  added: readonly Fault[],
  run: (plan: FaultPlan) => Promise<ClusterRun>,
): Promise<FaultPlan> {
  const plan = { seed: original.seed, faults: [...original.faults, ...added] };
  if (added.length === 0 || original.faults.every(({ when }) => 'atMs' in when)) return plan;
  let varied: ClusterRun | undefined;
  // In the order of time, because a fault that is kept can bring back the events of later ones.
  for (const before of (await run(original)).applied) {
    const at = plan.faults.indexOf(before.planned);
    const { kind, when } = before.planned;
    if (at < 0 || 'atMs' in when) continue;
    varied ??= await run(plan);
    const nth = 1 + varied.occurrences.get(when.event)!.findIndex((now) => haveSameMessage(now, before.occurrence!));
    if (nth > 0 && nth !== when.nth) {
      plan.faults[at] = { ...before.planned, when: { ...when, nth } };
      varied = await run(plan);
    }
    const isKept = varied.applied.some((now) => now.planned === plan.faults[at] && nodeOfEvent(now) === nodeOfEvent(before));
    if (isKept || messageFaults.includes(kind)) continue;
    plan.faults[at] = { ...before.fault, when: { atMs: before.atMs + justAfterMs } };
    varied = undefined;
  }
  return plan;
}

/** The messages on a port have no numbers. */
function haveSameMessage(a: Occurrence, b: Occurrence): boolean {
  return Boolean(a.message?.nth) && a.message?.nth === b.message?.nth && a.sender.id === b.sender.id && a.receiver.id === b.receiver.id;
}

function nodeOfEvent({ occurrence }: AppliedFault): string | undefined {
  return (occurrence?.isReceipt ? occurrence.receiver : occurrence?.sender)?.id;
}

export function tellMissedFaults({ missed, nodes }: ClusterRun): readonly TranslatableText[] {
  const nameOf = distinctNames(nodes);
  const told = missed.slice(0, maxListed).map(({ kind, when, who }) => {
    const moment = 'event' in when ? `"${when.event}" #${when.nth}` : { ns: Math.round(when.atMs * 1e6) };
    const names = typeof who === 'object' ? nodes.filter(({ id }) => who.includes(id)).map(nameOf) : [];
    const fault = names.length === 0 ? `"${kind}"` : `"${kind}" (${names.join(', ')})`;
    return translatableText('The fault {0} did not happen in this run. It was planned for {1}.', fault, moment);
  });
  const count = missed.length - told.length;
  return count === 0 ? told : [...told, translatableText('Further faults that did not happen: {0}.', { count })];
}
