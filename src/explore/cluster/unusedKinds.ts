// Says why kinds of faults can't hit a program, and what the user can do about that.

import { type FaultKind, fatalFaults } from '../../model/kinds/faultKinds.ts';
import { forAudience } from '../../model/texts/audience.ts';
import type { ClusterRun } from './simulation.ts';

const addInstances = (): string =>
  forAudience({
    terminal: 'add --instances with the class or the function of a node',
    editor: 'choose Show Instances as Nodes on the class or the function of a node',
  });

/** One line for each reason, such as `reset, split: …`. There are none unless nodes share a thread. */
export function explainUnusedKinds(kinds: readonly FaultKind[], run: ClusterRun): readonly string[] {
  const hasInner = run.nodes.some(({ inner }) => inner.size > 0);
  if (!hasInner && !(run.nodes.filter(({ isServer }) => isServer).length === 1 && run.nodes.some(({ addresses }) => addresses.size > 1)))
    return [];
  return [...Map.groupBy(kinds, (kind) => reasonFor(kind, run))].map(([reason, own]) => `${own.join(', ')} (${reason})`);
}

/** For a search in which no kind can hit anything. */
export function explainRefusal(kinds: readonly FaultKind[], run: ClusterRun): string {
  const reasons = explainUnusedKinds(kinds, run);
  if (reasons.length > 0) return reasons.join('; ');
  const isSilent = run.nodes.length === 1 && ![...run.events.keys()].some((event) => event.startsWith('send '));
  const advice = forAudience({
    terminal: `It is one thread that sends no message; try "explore" without --faults. If its nodes are objects, ${addInstances()}`,
    editor: `It is one thread that sends no message; search its schedules instead. If its nodes are objects, ${addInstances()}`,
  });
  const tryAll = forAudience({ terminal: 'Try --faults all', editor: 'Leave the choice of faults empty to try the default faults' });
  return `${kinds.join(', ')}. ${isSilent ? advice : tryAll}`;
}

function reasonFor(kind: FaultKind, { nodes, events }: ClusterRun): string {
  const transports = new Set([...events.values()].flatMap((each) => [...each.transports]));
  const hasInstances = nodes.some(({ actor, host }) => actor !== host);
  if (fatalFaults.includes(kind)) return 'a node needs a process of its own for that';
  if ((kind === 'pause' || kind === 'partition') && !hasInstances) return `the servers share a thread; ${addInstances()}`;
  if (transports.size === 0) return 'no message can be held, and a direct call is never interrupted';
  if (kind === 'partition') return 'there is only one node';
  if (kind === 'lose' && transports.has('inner'))
    return "the program's own transport loses nothing; add lose to the kinds of faults to try it";
  if (kind === 'repeat' && transports.has('inner'))
    return "the program's own transport repeats nothing; add repeat to the kinds of faults to try it";
  if (kind === 'lose' && transports.has('awaited')) return 'the transport waits for the result of each message';
  return kind === 'lose' || kind === 'repeat' ? 'no node sends a datagram' : 'no node writes to a connection';
}
