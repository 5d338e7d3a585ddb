// The versions of the rules for messages between instances. A schedule numbers its messages, so it replays only with its own rules.

import type { RunRules } from './faults.ts';

/** The version of schedules that has introduced each rule. */
export const since = {
  /** Messages are held in queues, promises and `try`, and a copy that a transport may have kept needs proof. */
  queues: 4,
  /** The calls from a node's own timer or promise are held, and those of actors. */
  callsOfNodes: 6,
  /** A helper or a hook sends for its node only what it has got from that node. */
  provenSenders: 7,
} as const;

/** A file spells the version as flags, because a variation of an old schedule is saved in the latest layout. */
export function instanceRulesOf(rules: RunRules): number {
  if (rules.holdsPlainCallsOnly) return since.queues - 1;
  if (rules.holdsNoCallsOfNodes) return since.callsOfNodes - 1;
  return rules.presumesSenders ? since.provenSenders - 1 : since.provenSenders;
}
