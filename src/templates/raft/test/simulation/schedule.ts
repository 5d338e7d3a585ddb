// One schedule: five servers, clients and faults, chosen by a seed. The same seed always leads to the same events.
// Each schedule uses only a few kinds of faults, because some mistakes need the same fault several times.

import { checkLinearizability } from '../support/linearizability.ts';
import { storeModel } from '../support/linearizabilityOfStore.ts';
import { describeObservation } from '../support/marks.ts';
import { SafetyMonitor } from '../support/monitor.ts';
import { SimulatedClient, type StoreOperation } from './client.ts';
import { createCluster } from './cluster.ts';
import { breakSomething, chooseFaults, healEverything } from './faults.ts';
import { World } from './world.ts';

const timing = { electionTimeoutMs: { min: 50, max: 100 }, heartbeatMs: 15 };
const faultsMs = 1000;
const calmMs = 500;

/** Returns what went wrong, or null. */
export function runSchedule(seed: number): string | null {
  return simulate(new World(seed));
}

/** Returns the last lines of what happened until then. */
export function explainSchedule(seed: number, lines = 100): string {
  const world = new World(seed, true);
  simulate(world);
  return world.log.slice(-lines).join('\n');
}

function simulate(world: World): string | null {
  let problem: string | null = null;
  const monitor = new SafetyMonitor();
  // With one entry in a message, servers can crash between any two of them.
  const options = { ...timing, maxMessageLength: world.random.pick([1, 1_000_000]) };
  const cluster = createCluster(world, ['1', '2', '3', '4', '5'], options, ({ id }, observation) => {
    world.write(() => `server ${id}: ${describeObservation(observation)}`);
    const violation = monitor.observe(id, observation);
    if (violation !== null) problem ??= `${violation.property} is violated: ${violation.reason} (server ${violation.server})`;
  });
  const history: StoreOperation[] = [];
  for (const name of ['a', 'b', 'c']) new SimulatedClient(name, cluster, history);
  const faults = chooseFaults(world);
  const maxPauseMs = world.random.pick([20, 100, 300]);
  while (problem === null && world.nowMs < faultsMs) {
    breakSomething(cluster, faults);
    world.run(world.nowMs + world.random.between(2, maxPauseMs));
  }
  if (problem !== null) return problem;
  healEverything(cluster);
  const answered = () => history.filter(({ returnNs }) => returnNs !== null).length;
  const answeredBefore = answered();
  world.run(world.nowMs + calmMs);
  if (problem !== null) return problem;
  if (answered() === answeredBefore) return 'No client was answered, although all faults were over';
  const verdict = checkLinearizability(storeModel, history, 20_000);
  if (verdict.kind === 'linearizable') return null;
  return `The history is ${verdict.kind === 'unknown' ? 'too long to check' : `not linearizable: ${JSON.stringify(verdict.operation)}`}`;
}
