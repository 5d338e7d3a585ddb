// Describes faults in words, for narrations.

import { activeFaults } from './network.ts';
import type { Event, Fault, History, Scenario } from './node.ts';

const texts: Record<Fault['kind'], { begin: string; end: string }> = {
  crash: { begin: 'crashes', end: 'restarts' },
  pause: { begin: 'is paused, as in a long garbage collection', end: 'resumes, unaware of the pause' },
  partition: { begin: 'is cut off from the network', end: 'is connected again' },
};

/** What happens to each node, in the order of time. A fault that ends during another of its kind has no end of its own. */
export function describeFaults({ faults, names, untilMs: endMs }: Pick<Scenario<never, never>, 'faults' | 'names' | 'untilMs'>) {
  const lines = faults.flatMap(({ kind, nodes, fromMs, untilMs = Infinity }) =>
    nodes.flatMap((node) => {
      const peers = kind === 'partition' ? nodes.filter((id) => id !== node).map((id) => names[id]) : [];
      const begin = { kind, node, atMs: fromMs, text: peers.length > 0 ? `can reach only ${peers.join(' and ')}` : texts[kind].begin };
      const continues = activeFaults(faults, kind, untilMs).some((other) => other.nodes.includes(node));
      return continues ? [begin] : [begin, { kind, node, atMs: untilMs, text: texts[kind].end }];
    }),
  );
  return lines.filter(({ atMs }) => atMs < endMs).sort((a, b) => a.atMs - b.atMs);
}

/** The begin or the end of a fault that causes no event. */
export type FaultChange = { readonly kind: 'pause' | 'partition'; readonly node: number; readonly atMs: number };

export function labelOf<Message>({ label }: Pick<Scenario<Message, never>, 'label'>, message: Message, from: number): string {
  return label?.(message, from) ?? String(Object(message).kind ?? message);
}

/** The sends that no node receives. Those at the very end are not lost: the run ends while they are on their way. */
export function findUndelivered(
  { network, untilMs }: Pick<Scenario<never, never>, 'network' | 'untilMs'>,
  history: History<unknown, unknown>,
) {
  const delivered = new Set(history.filter((event) => event.kind === 'receive').map(({ id }) => id));
  const sends = history.filter((event) => event.kind === 'send' && !delivered.has(event.id));
  const { lost = [], onTheWay = [] } = Object.groupBy(sends, ({ atMs }) => (atMs + network.maxDelayMs < untilMs ? 'lost' : 'onTheWay'));
  return { lost: new Set(lost), onTheWay: new Set(onTheWay) };
}

export function describeCrashOrRestart({ kind, atMs }: Event<unknown, unknown>): string | undefined {
  if (kind === 'crash') return texts.crash.begin;
  return kind === 'start' && atMs > 0 ? texts.crash.end : undefined;
}
