// Finds the messages that no fault has hit, and that have not arrived because they must stay behind a delayed one.

import type { AppliedFault } from './injector.ts';
import type { Message, SimulatedNode, Stage } from './stage.ts';

export interface HeldUp {
  readonly delayed: Message;
  readonly to: SimulatedNode;
  /** In their order; at least one. */
  readonly messages: readonly Message[];
}

/** At the present time of the stage. Each message is listed once, with the delayed one that is next to arrive. */
export function findHeldUp(applied: readonly AppliedFault[], { sent, nowMs }: Stage): readonly HeldUp[] {
  const hitBy = (kinds: readonly string[]): ReadonlySet<Message> =>
    new Set(applied.flatMap(({ fault, occurrence }) => (kinds.includes(fault.kind) && occurrence?.message) || []));
  const told = hitBy(['delay', 'lose']);
  return [...hitBy(['delay'])].flatMap((delayed) =>
    delayed.copies.flatMap(({ to, lane, item }) => {
      if (lane.items[0] !== item || item.dueMs <= nowMs) return [];
      const overdue = lane.items.filter(({ dueMs }) => dueMs <= nowMs);
      const messages = overdue.flatMap((each) => sent.get(each) ?? []).filter((message) => !told.has(message));
      return messages.length === 0 ? [] : [{ delayed, to, messages }];
    }),
  );
}
