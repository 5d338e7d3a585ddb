// The workload of the collectives: each rank starts with a vector of random digits.

import { range } from '../counting.ts';
import { type Conditions, faultScript, noFaults } from '../faults.ts';
import type { Node, Scenario } from '../runtime/node.ts';
import { run, type Study } from '../study.ts';
import { type Collective, type Note, runRank, type Vector } from './collective.ts';
import { compareCosts } from './costs.ts';
import { laws } from './laws.ts';

const measuredSize = 8;

export const format = (data: Vector) => (data.length === 0 ? 'nothing' : `[${data.join(' ')}]`);

function describe(note: Note): string {
  if (note.kind === 'received') return `receives ${format(note.data)} from rank ${note.from}`;
  return `${note.kind === 'called' ? 'starts with' : 'returns'} ${format(note.data)}`;
}

export function collectiveScenario(
  variant: Pick<Collective, 'operation' | 'run'>,
  size: number,
  conditions: Conditions,
): Scenario<Vector, Note> {
  function program(node: Node<Vector, Note>) {
    const input = range(size).map(() => 1 + Math.floor(node.random() * 9));
    return runRank(node, variant, input);
  }
  return { ...conditions, names: range(size).map((rank) => `rank ${rank}`), program, describe, label: format, untilMs: 120_000 };
}

export function studyCollective(variant: Collective): Study<Vector, Note> {
  // MPI assumes reliable, ordered links and no crashes. A rank can only be slow.
  const trial = (seed: number) => collectiveScenario(variant, measuredSize, faultScript(seed, ['pause'], range(measuredSize)));
  const story = (seed: number) => collectiveScenario(variant, 4, noFaults(seed));

  function measure(seeds: readonly number[]) {
    const histories = seeds.map((seed) => run(trial(seed), laws));
    return compareCosts(variant, histories[0]);
  }

  return { name: variant.name, lesson: variant.lesson, topic: 'collectives', laws, story, trial, measure };
}
