// Measures and narrates three guests on a native and on a hosted hypervisor.

import { narrate } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import type { Program, Scenario } from '../runtime/node.ts';
import { createRandom } from '../runtime/random.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { mean } from '../seeds.ts';
import { busyHost, hostedGuests, hostQuantumMs } from './hostedGuests.ts';
import { guestComputesAsIfAlone, guestNeverStarves, guestNeverTouchesDevice } from './laws.ts';
import { nativeGuests, quantumMs } from './nativeGuests.ts';
import { counter, execute, type Hypervisor, type Instruction, type Software } from './processor.ts';

const guestNames = ['Guest 1', 'Guest 2', 'Guest 3'];
const durationMs = 2000;
/** Each time slice begins with a switch of 1 ms. */
const roundMs = guestNames.length * (quantumMs + 1);
const hostRoundMs = 2 * (hostQuantumMs + 1);
const share = (100 * quantumMs) / (quantumMs + 1);
const hostedShare = (share * hostQuantumMs) / (hostQuantumMs + 1);

const variants: Record<string, { hypervisor: Hypervisor; layers: number; maxWaitMs: number; share: string }> = {
  'native-guests': { hypervisor: nativeGuests, layers: 1, maxWaitMs: roundMs, share: `≤ q / (q + switch) = ${share}` },
  'hosted-guests': {
    hypervisor: hostedGuests,
    layers: 2,
    maxWaitMs: roundMs,
    share: `idle host: ≤ ${share} × Q / (Q + switch) = ${hostedShare}`,
  },
  'busy-host': { hypervisor: busyHost, layers: 2, maxWaitMs: 2 * hostRoundMs, share: `≤ half of that = ${hostedShare / 2}` },
};

function createGuests(seed: number): Software[] {
  const random = createRandom(seed);
  return guestNames.map((name, index) => counter(name, 10 ** index, 5 + Math.floor(random() * 20)));
}

/** Shows a computed schedule as a diagram: the processor travels between the nodes as a message. */
export default function scenario(name: string, seed: number): Scenario<number, Instruction> {
  const schedule = execute(variants[name].hypervisor(createGuests(seed)), seed === storySeed ? 3 * roundMs : durationMs);
  const names = [...new Set(schedule.map(({ by }) => by))];
  const program: Program<number, Instruction> = (node) => {
    function step(index: number): void {
      const instruction = schedule[index];
      if (instruction.by !== names[node.id]) return node.send(names.indexOf(instruction.by), index);
      if (instruction.kind !== 'compute' || instruction.by !== schedule[index - 1]?.by) node.note(instruction);
      node.after(1, () => step(index + 1));
    }
    if (node.id === 0) step(0);
    return step;
  };
  return {
    seed,
    names,
    program,
    network: { minDelayMs: 0, maxDelayMs: 0 },
    faults: [],
    untilMs: schedule.length,
    describe,
    label: () => 'processor',
  };
}

function describe(instruction: Instruction): string {
  if (instruction.kind === 'output') return `outputs ${instruction.value} for ${instruction.guest}`;
  return { compute: 'computes', switch: 'starts the next time slice', trap: 'tries to output, and traps' }[instruction.kind];
}

function run(name: string, seed: number) {
  const guests = createGuests(seed);
  const history = execute(variants[name].hypervisor(guests), durationMs);
  for (const [index, guest] of guestNames.entries()) {
    guestComputesAsIfAlone(history, guest, execute(guests[index], durationMs), seed);
    guestNeverTouchesDevice(history, guest, seed);
    guestNeverStarves(history, guest, variants[name].maxWaitMs, seed);
  }
  const { trap = [], output = [] } = Object.groupBy(history, ({ kind }) => kind);
  return { traps: trap.length / output.length, share: (100 * history.filter(({ by }) => guestNames.includes(by)).length) / durationMs };
}

function measure(name: string, seeds: readonly number[]): Row[] {
  const runs = seeds.map((seed) => run(name, seed));
  return [
    {
      quantity: 'processor time of the guests, %',
      measured: Math.round(mean(runs.map((each) => each.share))),
      expected: variants[name].share,
    },
    {
      quantity: 'traps per output',
      measured: mean(runs.map((each) => each.traps)).toFixed(1),
      expected: `layers = ${variants[name].layers}`,
    },
  ];
}

export const hypervisors = Object.keys(variants).map(
  (name): Experiment => ({
    name,
    topic: 'virtualization',
    measure: (seed) => measure(name, seedsFrom(seed, 10)),
    async narrate(seed) {
      const introduction = 'Three guests count in steps of 1, 10 and 100, all in the only register of one simulated processor.';
      await narrate(introduction, { moduleUrl: import.meta.url, args: [name, seed] }, () => run(name, seed));
    },
  }),
);
