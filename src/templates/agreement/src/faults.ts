// The fault script: chooses by a seed what goes wrong, within the limits of a fault model.

import { pick, range } from './nodes.ts';
import type { Fault } from './runtime/node.ts';
import { createRandom } from './runtime/random.ts';
import { storySeed } from './runtime/seeds.ts';
import type { Trial, World } from './trial.ts';

/** The synchronous algorithms, Bully and 3PC, are correct only because they know this limit. */
export const maxDelayMs = 10;

/** The empty model has reliable nodes and reliable FIFO channels with random delays. */
export interface FaultModel {
  readonly reorders?: boolean;
  readonly losesAndDuplicates?: boolean;
  readonly faults?: readonly Fault['kind'][];
  readonly arePermanent?: boolean;
  /** The mean time from one fault to the next. */
  readonly intervalMs?: number;
}

export const anyFault: FaultModel = { reorders: true, losesAndDuplicates: true, faults: ['crash', 'partition', 'pause'] };

export function randomWorld(seed: number, size: number, model: FaultModel = {}): World {
  const { reorders, losesAndDuplicates, faults: kinds, arePermanent, intervalMs = 30 } = model;
  const random = createRandom(-seed);
  const rate = losesAndDuplicates ? 0.05 : 0;
  const faults: Fault[] = [];
  for (let fromMs = 0; kinds && faults.length < size - 1;) {
    fromMs += random() * 2 * intervalMs;
    // Faults prefer P0, then P1, and so on: the order in which nodes become coordinators.
    const victim = random() < 0.5 ? faults.length : pick(range(size), random);
    faults.push({ kind: pick(kinds, random), nodes: [victim], fromMs, untilMs: arePermanent ? undefined : fromMs + random() * 200 });
  }
  return { seed, size, faults, network: { minDelayMs: 1, maxDelayMs, reorders, loss: rate, duplication: rate } };
}

/** All messages take about the same time, and only these faults happen. */
export function scriptedWorld(size: number, ...faults: Fault[]): World {
  return { seed: storySeed, size, faults, network: { minDelayMs: maxDelayMs - 1, maxDelayMs } };
}

export const crash = (node: number, fromMs: number, untilMs?: number): Fault => ({ kind: 'crash', nodes: [node], fromMs, untilMs });

export const partition = (nodes: number[], fromMs: number, untilMs?: number): Fault => ({ kind: 'partition', nodes, fromMs, untilMs });

/** Removes one kind of message from an algorithm, to show why it is needed. */
export function without(kind: string, trial: Trial): Trial {
  return {
    ...trial,
    program: (node) => trial.program({ ...node, send: (to, message) => message.kind !== kind && node.send(to, message) }),
  };
}
