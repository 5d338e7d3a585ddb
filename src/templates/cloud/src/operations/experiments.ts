// Measures operations under steady traffic in the simulation, and narrates them on real processes.

import { calmNetwork } from '../faults.ts';
import { printLine } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { mean } from '../seeds.ts';
import { abruptDeployment } from './abruptDeployment.ts';
import { nodeOf } from './annotations.ts';
import { Fleet, type Note, type Operation, type Step, steps } from './fleet.ts';
import { addWhenReady, healthChecks, probeIntervalMs, probesInARow } from './healthChecks.ts';
import { killedInstancesAreReplaced, type Law, noRequestIsLost, onlyHealthyInstancesGetRequests } from './laws.ts';
import { type Platform, workMs } from './platform.ts';
import { onProcesses } from './real.ts';
import { rollingDeployment } from './rollingDeployment.ts';
import { inSimulation } from './simulated.ts';

const instances = ['A', 'B'];
const arrivalMs = 25;
const detectionMs = probesInARow * (probeIntervalMs + calmNetwork.maxDelayMs);
const healthLaws = [onlyHealthyInstancesGetRequests, killedInstancesAreReplaced];

const afterCrash =
  (operation: Operation): Operation =>
  (fleet) => {
    fleet.kill(fleet.rotation[0]);
    return operation(fleet);
  };

const variants: Record<string, { operation: Operation; laws: readonly Law[]; lost: string }> = {
  'health-checks': {
    operation: afterCrash(healthChecks),
    laws: healthLaws,
    lost: `≈ (work + detection) × rate / n = ${(workMs + detectionMs) / arrivalMs / instances.length}`,
  },
  'rolling-deployment': { operation: rollingDeployment, laws: [...healthLaws, noRequestIsLost], lost: '0' },
  'abrupt-deployment': { operation: abruptDeployment, laws: [], lost: '> 0' },
};

/** Requests arrive before, during and after the operation, whether or not earlier ones have been answered. */
export async function underTraffic(platform: Platform, operation: Operation): Promise<readonly Note[]> {
  const fleet = new Fleet(platform);
  for (const name of instances) await addWhenReady(fleet, name);
  const requests: Promise<void>[] = [];
  let isOperating = true;

  async function sendRequests(count: number): Promise<void> {
    for (let sent = 0; sent < count; sent++) {
      requests.push(fleet.forwardRequest());
      await platform.sleep(arrivalMs);
    }
  }
  async function keepSending(): Promise<void> {
    while (isOperating) await sendRequests(1);
  }

  await sendRequests(8);
  await Promise.all([keepSending(), operation(fleet).finally(() => (isOperating = false))]);
  await sendRequests(4);
  await Promise.all(requests);
  return fleet.history;
}

const count = (history: readonly Note[], wanted: Note['kind']) => history.filter(({ kind }) => kind === wanted).length;

export async function runChecked(name: string, platform: Platform, seed: number): Promise<readonly Note[]> {
  const history = await underTraffic(platform, variants[name].operation);
  for (const law of variants[name].laws) law(history, seed);
  return history;
}

async function measure(name: string, seeds: readonly number[]): Promise<Row[]> {
  const lost: number[] = [];
  for (const seed of seeds) lost.push(count(await inSimulation(seed, (platform) => runChecked(name, platform, seed)), 'lost'));
  return [{ quantity: 'lost requests, mean', measured: mean(lost).toFixed(1), expected: variants[name].lost }];
}

export const operations = Object.keys(variants).map(
  (name): Experiment => ({
    name,
    topic: 'operations',
    measure: (seed) => measure(name, seedsFrom(seed, 20)),
    async narrate(seed) {
      const setting = seed === storySeed ? 'Each instance is a real process.' : `This is a simulated random run with seed ${seed}.`;
      console.log(`${setting} Every ${arrivalMs} ms, the next instance in the rotation gets an HTTP request.\n`);
      const operate = (platform: Platform) => underTraffic(platform, variants[name].operation);
      const history = await (seed === storySeed ? onProcesses(operate) : inSimulation(seed, operate, true));
      for (const { kind, instance, atMs } of history) if (kind in steps) printLine(atMs, `${nodeOf(instance)} ${steps[kind as Step]}.`);
      for (const law of variants[name].laws) law(history, seed);
      console.log(`\nRequests answered: ${count(history, 'answered')}. Requests lost: ${count(history, 'lost')}.`);
    },
  }),
);
