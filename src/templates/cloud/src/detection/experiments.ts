// Measures and narrates the failure detectors, on a calm network and on one whose delays vary widely.

import { calmNetwork, finalCrash } from '../faults.ts';
import { narrate } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import type { History, Network, Scenario } from '../runtime/node.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { simulate } from '../runtime/simulation.ts';
import { mean } from '../seeds.ts';
import { heartbeat, timeoutMs } from './heartbeat.ts';
import { countMistakes, crashIsDetected, liveServerIsTrusted } from './laws.ts';
import { checkIntervalMs, type Detector, heartbeatMs, ids, monitor, type Note, server } from './monitor.ts';
import { phiAccrual, threshold } from './phiAccrual.ts';

const noisyNetwork: Network = { minDelayMs: 0, maxDelayMs: 250 };
const lifetimeMs = 4000;
const timeoutBound = ({ maxDelayMs }: Network) => `≤ timeout + check interval + delay = ${timeoutMs + checkIntervalMs + maxDelayMs}`;

const variants: Record<string, { create(): Detector; rule: string; calm: string; noisy: string; mistakes: string }> = {
  heartbeat: {
    create: heartbeat,
    rule: `after ${timeoutMs} ms of silence`,
    calm: timeoutBound(calmNetwork),
    noisy: timeoutBound(noisyNetwork),
    mistakes: '> 0: gaps exceed the timeout',
  },
  'phi-accrual': {
    create: phiAccrual,
    rule: `when φ > ${threshold}: judging by the gaps so far, only 1 heartbeat in 10^φ is this late`,
    calm: 'adapts: sooner than heartbeat',
    noisy: 'adapts: later than heartbeat',
    mistakes: `≈ 100 × 10^−φ = ${100 / 10 ** threshold}`,
  },
};

export default function scenario(name: string, seed: number, network: Network, crashMs: number): Scenario<'heartbeat', Note> {
  return {
    seed,
    names: ['Server', 'Monitor'],
    program: (node) => (node.id === ids.server ? server : monitor(variants[name].create()))(node),
    network,
    faults: [finalCrash(seed, ids.server, crashMs)],
    untilMs: crashMs + 1000,
    describe: ({ kind, evidence }) =>
      `${kind === 'suspects' ? 'suspects the server' : 'gets a late heartbeat, and trusts it again'} (${evidence})`,
    statusAfter: ({ kind }) => kind,
  };
}

/** Returns the detection time. */
function checkLaws(history: History<unknown, Note>, network: Network, seed: number): number {
  if (network === calmNetwork) liveServerIsTrusted(history, seed);
  return crashIsDetected(history, seed);
}

function measure(name: string, seeds: readonly number[]): Row[] {
  const [calm, noisy] = [calmNetwork, noisyNetwork].map((network) => {
    const runs = seeds.map((seed) => {
      const history = simulate(scenario(name, seed, network, lifetimeMs));
      const heartbeats = history.filter(({ kind }) => kind === 'send').length;
      return { detectionMs: checkLaws(history, network, seed), mistakes: (100 * countMistakes(history)) / heartbeats };
    });
    return { longestMs: Math.round(Math.max(...runs.map((run) => run.detectionMs))), mistakes: mean(runs.map((run) => run.mistakes)) };
  });
  return [
    { quantity: 'longest detection, calm network, ms', measured: calm.longestMs, expected: variants[name].calm },
    { quantity: 'longest detection, noisy network, ms', measured: noisy.longestMs, expected: variants[name].noisy },
    { quantity: 'mistakes per 100 heartbeats, noisy', measured: noisy.mistakes.toFixed(1), expected: variants[name].mistakes },
  ];
}

export const detection = Object.entries(variants).map(
  ([name, { rule }]): Experiment => ({
    name,
    topic: 'detection',
    measure: (seed) => measure(name, seedsFrom(seed, 10)),
    async narrate(seed) {
      for (const network of seed === storySeed ? [noisyNetwork] : [calmNetwork, noisyNetwork]) {
        const setting = `A server sends a heartbeat every ${heartbeatMs} ms, and the network delays each by up to ${network.maxDelayMs} ms.`;
        const introduction = `${setting}\nThe monitor checks every ${checkIntervalMs} ms, and suspects the server ${rule}.`;
        const args = [name, seed, network, seed === storySeed ? 2000 : lifetimeMs];
        await narrate<Note>(introduction, { moduleUrl: import.meta.url, args }, (history) => checkLaws(history, network, seed));
      }
    },
  }),
);
