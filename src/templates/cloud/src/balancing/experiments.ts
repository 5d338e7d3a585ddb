// Measures and narrates the policies with current loads, with stale loads, and with servers that pause.

import { calmNetwork, faultScript } from '../faults.ts';
import { narrate } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import type { Fault, Scenario } from '../runtime/node.ts';
import { createRandom } from '../runtime/random.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { simulate } from '../runtime/simulation.ts';
import { mean } from '../seeds.ts';
import { arrivalMs, balancer, maxLoad, type Note, server } from './cluster.ts';
import { eachRequestIsAnsweredOnce } from './laws.ts';
import { leastLoaded } from './leastLoaded.ts';
import { oneChoice } from './oneChoice.ts';
import type { Policy } from './policy.ts';
import { roundRobin } from './roundRobin.ts';
import { twoChoices } from './twoChoices.ts';

const [n, fewServers, batchSize] = [1000, 10, 50];
const servers = [1, 2, 3, 4];
const lnLnN = Math.log(Math.log(n));

const variants: Record<string, { policy: Policy; rule: string; current: string; stale: string; paused: string }> = {
  'round-robin': {
    policy: roundRobin,
    rule: 'each server in turn',
    current: '1',
    stale: `n / ${fewServers} = ${n / fewServers}`,
    paused: 'high: ignores loads',
  },
  'least-loaded': {
    policy: leastLoaded,
    rule: 'the least loaded server',
    current: '1',
    stale: 'highest: herd effect',
    paused: 'lowest',
  },
  'two-choices': {
    policy: twoChoices,
    rule: 'the less loaded of two random servers, which can be the same one',
    current: `ln ln n / ln 2 = ${(lnLnN / Math.LN2).toFixed(1)}, + O(1)`,
    stale: `a little above ${n / fewServers}`,
    paused: 'in between',
  },
  'one-choice': {
    policy: oneChoice,
    rule: 'a random server',
    current: `ln n / ln ln n = ${(Math.log(n) / lnLnN).toFixed(1)}, × (1 + o(1))`,
    stale: 'higher: chance is never corrected',
    paused: 'high: ignores loads',
  },
};

export default function scenario(name: string, seed: number, requestCount: number, faults: readonly Fault[]): Scenario<number, Note> {
  return {
    seed,
    names: ['Balancer', ...servers.map((id) => `Server ${id}`)],
    program: (node) => (node.id === 0 ? balancer(variants[name].policy, requestCount) : server)(node),
    network: calmNetwork,
    faults,
    untilMs: 3 * requestCount * arrivalMs,
    describe: (note) => (note.kind === 'sent' ? `sees the loads ${note.loads.join(' ')} and chooses server ${note.server}` : undefined),
    label: (_, from) => (from === 0 ? 'request' : 'answer'),
  };
}

function randomTrial(name: string, seed: number): Parameters<typeof scenario> {
  return [name, seed, 50, faultScript(seed, ['pause'], servers, 1000)];
}

function measure(name: string, seeds: readonly number[]): Row[] {
  const { policy, current, stale, paused } = variants[name];
  const meanMaxLoad = (serverCount: number, size: number) =>
    mean(seeds.map((seed) => maxLoad(policy(createRandom(seed)), n, serverCount, size))).toFixed(1);
  const times = seeds.flatMap((seed) => eachRequestIsAnsweredOnce(simulate(scenario(...randomTrial(name, seed))), seed));
  return [
    { quantity: `max load, n = ${n} requests and servers`, measured: meanMaxLoad(n, 1), expected: current },
    {
      quantity: `… on ${fewServers} servers, loads read every ${batchSize} requests`,
      measured: meanMaxLoad(fewServers, batchSize),
      expected: stale,
    },
    { quantity: 'mean response while servers pause, ms', measured: Math.round(mean(times)), expected: paused },
  ];
}

export const balancing = Object.entries(variants).map(
  ([name, { rule }]): Experiment => ({
    name,
    topic: 'balancing',
    measure: (seed) => measure(name, seedsFrom(seed, 8)),
    async narrate(seed) {
      const pause: Fault = { kind: 'pause', nodes: [1], fromMs: 15, untilMs: 300 };
      const introduction = `The balancer chooses ${rule}. A load counts unanswered requests: watch that of a paused server.`;
      const args = seed === storySeed ? [name, seed, 14, [pause]] : randomTrial(name, seed);
      await narrate<Note>(introduction, { moduleUrl: import.meta.url, args }, (history) => eachRequestIsAnsweredOnce(history, seed));
    },
  }),
);
