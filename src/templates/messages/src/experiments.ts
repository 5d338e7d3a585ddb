// Connects the variants to the command line: a table row from many runs, or a narration of one.

import type { Experiment } from './runtime/driver.ts';
import { checkLaws } from './runtime/laws.ts';
import type { Event, Scenario } from './runtime/node.ts';
import { seedsFrom, storySeed } from './runtime/seeds.ts';
import { describeCrashOrRestart, describeFaults, findUndelivered, labelOf } from './runtime/sentences.ts';
import { replayOnThreads } from './runtime/threads.ts';
import type { AnyStudy } from './study.ts';
import scenarioOf, { studies } from './variants.ts';

export const experiments = studies.map(
  (study): Experiment => ({
    name: study.name,
    topic: study.topic,
    measure: (seed) => study.measure(seedsFrom(seed, 10)),
    narrate: (seed) => narrate(study, seed),
  }),
);

async function narrate(study: AnyStudy, seed: number): Promise<void> {
  console.log(`${study.name}: ${study.lesson}\n`);
  const scenario = scenarioOf(study.name, seed);
  if (seed !== storySeed) printFaults(scenario);
  const slowdown = seed === storySeed ? 2 : 1;
  const history = await replayOnThreads({ moduleUrl: import.meta.resolve('./variants.ts'), args: [study.name, seed] }, slowdown);
  const { lost } = findUndelivered(scenario, history);
  for (const event of history) {
    const text = describe(event, scenario, lost.has(event));
    if (text) console.log(`${event.atMs.toFixed(0).padStart(5)} ms  ${scenario.names[event.node]} ${text}.`);
  }
  checkLaws({ laws: study.laws, seed }, history);
  console.log(`\nThese laws hold: ${study.laws.map(({ name }) => name).join(', ')}.`);
  for (const law of study.optionalLaws ?? []) {
    for (const violation of law(history)) console.log(`${law.name} is not guaranteed: ${violation}.`);
  }
}

function printFaults(scenario: Scenario<unknown, unknown>): void {
  console.log(`This is the random run with seed ${scenario.seed}. Its faults are:`);
  for (const { node, atMs, text } of describeFaults(scenario)) console.log(`- At ${atMs.toFixed(0)} ms, ${scenario.names[node]} ${text}.`);
  console.log();
}

function describe(event: Event<unknown, unknown>, scenario: Scenario<unknown, unknown>, isLost: boolean) {
  if (event.kind === 'note') return scenario.describe(event.note);
  if (event.kind !== 'send') return describeCrashOrRestart(event);
  return isLost ? `sends "${labelOf(scenario, event.message, event.node)}", which never reaches ${scenario.names[event.to]}` : undefined;
}
