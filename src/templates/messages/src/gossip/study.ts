// The measurements of gossip: how fast and how far one rumor spreads.

import { mean, range, select } from '../counting.ts';
import { allFaults, type Conditions, faultScript, noFaults } from '../faults.ts';
import type { Scenario } from '../runtime/node.ts';
import { simulate } from '../runtime/simulation.ts';
import { run, type Study } from '../study.ts';
import { createGossiper, type Gossip, type Message, type Note, roundMs } from './gossip.ts';
import { allNodesLearn, oneHopPerRound } from './laws.ts';

export const measuredSize = 64;
const smallSize = 6;

function describe({ kind, round, from }: Note): string {
  if (kind === 'lostInterest') return `loses interest, because node ${from} already knows it`;
  return round === 0 ? 'starts the rumor' : `learns it from node ${from} in round ${round}`;
}

function gossipScenario(variant: Gossip, size: number, rounds: number, conditions: Conditions): Scenario<Message, Note> {
  return {
    ...conditions,
    names: range(size).map((id) => `node ${id}`),
    program: (node) => variant.start(createGossiper(node)),
    describe,
    statusAfter: ({ kind }) => (kind === 'learned' ? 'knows it' : 'lost interest'),
    untilMs: (rounds + 1) * roundMs,
  };
}

/** Most variants never stop, so this tries a short run first, and a long one only if some nodes are still uninformed. */
function spread(variant: Gossip, size: number, seed: number) {
  const learnedWithin = (rounds: number) => select(simulate(gossipScenario(variant, size, rounds, noFaults(seed))), 'learned');
  const early = learnedWithin(13);
  const learned = early.length === size ? early : learnedWithin(30);
  return { rounds: learned.at(-1)!.round, residue: 1 - learned.length / size };
}

export function studyGossip(variant: Gossip): Study<Message, Note> {
  const { kind, formula, value } = variant.predicts;
  const laws = kind === 'rounds' ? [oneHopPerRound, allNodesLearn] : [oneHopPerRound];
  const trial = (seed: number) => gossipScenario(variant, smallSize, 36, faultScript(seed, allFaults, range(smallSize)));

  function story(seed: number) {
    if (kind === 'rounds') return gossipScenario(variant, smallSize, spread(variant, smallSize, seed).rounds + 1, noFaults(seed));
    // A few nodes often all learn the rumor, so this looks for a run in which it dies out too early.
    const unluckySeed = range(20).find((each) => spread(variant, smallSize, each).residue > 0) ?? seed;
    return gossipScenario(variant, smallSize, smallSize, noFaults(unluckySeed));
  }

  function measure(seeds: readonly number[]) {
    for (const seed of seeds) run(trial(seed), laws);
    const measured = mean(seeds.map((seed) => spread(variant, measuredSize, seed)[kind])).toFixed(2);
    const quantity = `${kind === 'rounds' ? 'mean rounds' : 'share never reached'}, n = ${measuredSize}`;
    return [{ quantity, measured, expected: `${formula} ≈ ${value(measuredSize).toFixed(2)}` }];
  }

  return { name: variant.name, lesson: variant.lesson, topic: 'gossip', laws, optionalLaws: [allNodesLearn], story, trial, measure };
}
