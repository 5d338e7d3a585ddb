// Tells Trace Concurrency what happens in a run, with the names and times of the narration. Without it, nobody listens.

import { channel } from 'node:diagnostics_channel';
import { activeFaults } from './network.ts';
import type { Event, Fault, Scenario } from './node.ts';
import { type FaultChange, labelOf } from './sentences.ts';

export const trace = channel('trace-concurrency');

/** Returns the function that publishes a step. Steps must come in the order of time, which counts from `originMs`. */
export function createAnnotator<Message, Note>(scenario: Scenario<Message, Note>, originMs = 0) {
  const { names, faults } = scenario;
  const statuses = new Map<number, string>();
  const down = new Set<number>();
  const isPaused = (node: number, atMs: number) => activeFaults(faults, 'pause', atMs).some(({ nodes }) => nodes.includes(node));

  function annotationsOf(step: Event<Message, Note> | FaultChange): object[] {
    const { node, atMs } = step;
    const state = () => ({ state: { status: isPaused(node, atMs) ? 'paused' : (statuses.get(node) ?? 'running') } });
    switch (step.kind) {
      case 'send':
        return [{ send: step.id, to: names[step.to], name: labelOf(scenario, step.message, node) }];
      case 'receive':
        return [{ receive: step.id }];
      case 'note': {
        const [mark, status] = [scenario.describe(step.note), scenario.statusAfter?.(step.note, node)];
        if (status) statuses.set(node, status);
        return [...(mark ? [{ mark }] : []), state()];
      }
      case 'crash':
        statuses.delete(node);
        down.add(node);
        return [{ down: true }];
      case 'start':
        return down.delete(node) ? [{ down: false }, state()] : [state()];
      case 'pause':
        return down.has(node) ? [] : [state()];
      case 'partition':
        return [{ partition: groupsOf(names, activeFaults(faults, 'partition', atMs)) }];
      case 'timer':
        return [];
    }
  }

  return function annotate(step: Event<Message, Note> | FaultChange): void {
    if (!trace.hasSubscribers) return;
    for (const values of annotationsOf(step)) trace.publish({ node: names[step.node], timeMs: originMs + step.atMs, ...values });
  };
}

/** Two nodes reach each other if they are on the same side of every partition. */
function groupsOf(names: readonly string[], partitions: readonly Fault[]): string[][] {
  const groups = [...Map.groupBy(names, (_, id) => partitions.map(({ nodes }) => nodes.includes(id)).join()).values()];
  return groups.length > 1 ? groups : [];
}
