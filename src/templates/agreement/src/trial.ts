// A trial is a scenario with the laws that its history must obey.

import { range } from './nodes.ts';
import type { Row } from './runtime/driver.ts';
import { checkLaws } from './runtime/laws.ts';
import type { Fault, History, Network, Scenario } from './runtime/node.ts';
import { simulate } from './runtime/simulation.ts';

export type AnyMessage = { readonly kind: string };
export type Run<Note = unknown> = History<AnyMessage, Note>;

/** Yields a sentence for each violation. A law knows the problem, but not the algorithm. */
export type Law<Note> = (history: Run<Note>) => Iterable<string>;

export interface Trial<Message = AnyMessage, Note = unknown> extends Scenario<Message, Note> {
  readonly laws: readonly Law<Note>[];
  /** Counts and stories ignore what is sent after the last note, such as a token that circles forever. */
  readonly endsWithLastNote?: boolean;
}

export interface World {
  readonly seed: number;
  readonly size: number;
  readonly network: Network;
  readonly faults: readonly Fault[];
}

export interface Variant {
  readonly name: string;
  readonly lesson: string;
  /** A small run that was arranged by hand. */
  readonly story: { readonly plot: string; readonly trial: Trial };
  /** A run with the faults that the algorithm claims to tolerate. */
  randomTrial(seed: number): Trial;
  measure(seed: number): Row[];
}

export const label = ({ kind }: AnyMessage) => kind.toUpperCase();

/** Checks that the parts fit together and then hides their types, so that one list can hold all trials. */
export function createTrial<Message, Note>(
  world: World,
  parts: Pick<Trial<Message, Note>, 'program' | 'describe' | 'statusAfter' | 'laws' | 'endsWithLastNote'>,
): Trial {
  return { ...world, names: range(world.size).map((id) => `P${id}`), untilMs: 10_000, label, ...parts } as unknown as Trial;
}

export function endMsOf({ endsWithLastNote }: Trial, history: Run): number {
  const last = endsWithLastNote ? history.findLast(({ kind }) => kind === 'note') : undefined;
  return last?.atMs ?? Infinity;
}

/** Throws if a law is violated. */
export function run(trial: Trial): Run {
  return checkLaws(trial, simulate(trial));
}
