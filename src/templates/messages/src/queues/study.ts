// The workload and the measurements of the queues: two workers, and jobs of which one always fails.

import { range, select } from '../counting.ts';
import { type Conditions, faultScript } from '../faults.ts';
import type { Node, Scenario } from '../runtime/node.ts';
import { type Law, run, type Study } from '../study.ts';
import { noJobLost, noJobTwice } from './laws.ts';
import { database, type Message, type Note, type Queue, queue, worker } from './queue.ts';

const names = ['queue', 'database', 'worker A', 'worker B'];
const jobsPerTrial = 10;

function describe({ kind, job }: Note): string | undefined {
  return {
    queued: undefined,
    dispatched: `sends job ${job}`,
    failed: `fails on job ${job}`,
    applied: `applies job ${job}`,
    skipped: `skips job ${job}, which it has already applied`,
    acknowledged: `gets the acknowledgment for job ${job}`,
    dead: `moves job ${job} to the dead letters`,
  }[kind];
}

function queueScenario(variant: Queue, jobCount: number, conditions: Conditions): Scenario<Message, Note> {
  const jobs = range(jobCount).map((index) => index + 1);
  function program(node: Node<Message, Note>) {
    if (node.id !== queue) return node.id === database ? variant.database(node) : worker(node);
    for (const job of jobs) node.note({ kind: 'queued', job });
    return variant.queue(node, jobs);
  }
  const label = (message: Message) => (message.kind === 'job' ? `job ${message.job}` : message.kind);
  return { ...conditions, names, program, describe, label, untilMs: 4000 };
}

export function studyQueue(variant: Queue): Study<Message, Note> {
  const laws = variant.guarantees;
  const trial = (seed: number) => queueScenario(variant, jobsPerTrial, faultScript(seed, variant.tolerates, range(names.length)));
  // With fixed delays, the crash falls where it hurts: before the write if jobs can be lost, or else just before the acknowledgment.
  const network = { minDelayMs: 15, maxDelayMs: 15 };
  const crash = { kind: 'crash', nodes: [names.indexOf('worker A')], fromMs: laws.includes(noJobLost) ? 80 : 45, untilMs: 200 } as const;
  const story = (seed: number) => ({ ...queueScenario(variant, 3, { seed, network, faults: [crash] }), untilMs: 600 });

  function measure(seeds: readonly number[]) {
    const histories = seeds.map((seed) => run(trial(seed), laws));
    const share = (jobs: readonly unknown[]) => `${jobs.length} of ${seeds.length * jobsPerTrial}`;
    const violations = (law: Law<Note>) => ({
      measured: share(histories.flatMap((history) => [...law(history)])),
      expected: laws.includes(law) ? '0' : '> 0',
    });
    const expected = laws.includes(noJobLost) ? `≥ ${seeds.length}` : '0';
    return [
      { quantity: 'jobs lost', ...violations(noJobLost) },
      { quantity: 'jobs repeated', ...violations(noJobTwice) },
      { quantity: 'dead letters', measured: share(select(histories.flat(), 'dead')), expected },
    ];
  }

  return {
    name: variant.name,
    lesson: variant.lesson,
    topic: 'queues',
    laws,
    optionalLaws: [noJobLost, noJobTwice],
    story,
    trial,
    measure,
  };
}
