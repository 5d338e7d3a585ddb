// Measures and narrates an outage, with and without a circuit breaker.

import { calmNetwork, faultScript } from '../faults.ts';
import { narrate } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import { type Fault, type History, notesOf, type Scenario } from '../runtime/node.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { simulate } from '../runtime/simulation.ts';
import { circuitBreaker, cooldownMs, maxFailures } from './circuitBreaker.ts';
import { callIntervalMs, client, type Guard, ids, type Note, service, timeoutMs } from './client.ts';
import { callsResume, failingServiceIsSpared, openBreakerSendsNothing } from './laws.ts';

const outageMs = 2000;
const outage = (durationMs: number): Fault[] => [{ kind: 'crash', nodes: [ids.service], fromMs: 80, untilMs: 80 + durationMs }];
const randomFaults = (seed: number) => faultScript(seed, ['crash', 'pause', 'partition'], [ids.service], 1000);
const admitAll: Guard = () => () => () => {};

const variants: Record<string, { guard: Guard; timeouts: string; recovery: string }> = {
  'circuit-breaker': {
    guard: circuitBreaker,
    timeouts: `≤ ${maxFailures} + outage / cooldown = ${maxFailures + outageMs / cooldownMs}`,
    recovery: `≤ cooldown + interval + timeout = ${cooldownMs + callIntervalMs + timeoutMs}`,
  },
  'no-breaker': {
    guard: admitAll,
    timeouts: `outage / interval = ${outageMs / callIntervalMs}`,
    recovery: `≤ interval + timeout = ${callIntervalMs + timeoutMs}`,
  },
};

export default function scenario(name: string, seed: number, faults: readonly Fault[]): Scenario<number, Note> {
  return {
    seed,
    names: ['Client', 'Service'],
    program: (node) => (node.id === ids.client ? client(variants[name].guard) : service)(node),
    network: calmNetwork,
    faults,
    untilMs: faults.at(-1)!.untilMs! + 2 * cooldownMs,
    describe,
    statusAfter: (note) => (note.kind === 'state' ? `breaker ${note.state}` : undefined),
    label: (_, from) => (from === ids.client ? 'call' : 'answer'),
  };
}

function describe(note: Note): string {
  if (note.kind === 'state') return `sets its breaker to ${note.state}`;
  return `${{ answered: 'gets the answer to', timedOut: 'times out on', refused: 'fails fast on' }[note.kind]} call ${note.call}`;
}

/** Returns the wait after the last recovery. */
function checkLaws(name: string, history: History<number, Note>, faults: readonly Fault[], seed: number): number {
  if (variants[name].guard !== admitAll) failingServiceIsSpared(history, seed);
  openBreakerSendsNothing(history, seed);
  return callsResume(history, faults.at(-1)!.untilMs!, seed);
}

function run(name: string, seed: number, faults: readonly Fault[]) {
  const history = simulate(scenario(name, seed, faults));
  return { waitMs: checkLaws(name, history, faults, seed), timeouts: notesOf(history).filter(({ kind }) => kind === 'timedOut') };
}

function measure(name: string, seeds: readonly number[]): Row[] {
  const recoveries = seeds.map((seed) => run(name, seed, randomFaults(seed)).waitMs);
  const { timeouts } = run(name, seeds[0], outage(outageMs));
  return [
    { quantity: `timeouts in an outage of ${outageMs} ms`, measured: timeouts.length, expected: variants[name].timeouts },
    { quantity: 'longest wait after recovery, ms', measured: Math.round(Math.max(...recoveries)), expected: variants[name].recovery },
  ];
}

export const breaker = Object.keys(variants).map(
  (name): Experiment => ({
    name,
    topic: 'breaker',
    measure: (seed) => measure(name, seedsFrom(seed, 20)),
    async narrate(seed) {
      const introduction = `A client calls a service every ${callIntervalMs} ms. Each call that times out wastes ${timeoutMs} ms.`;
      for (const faults of seed === storySeed ? [outage(420)] : [randomFaults(seed), outage(outageMs)]) {
        const source = { moduleUrl: import.meta.url, args: [name, seed, faults] };
        await narrate<Note, number>(introduction, source, (history) => checkLaws(name, history, faults, seed));
      }
    },
  }),
);
