// Runs the conformance programs under RUNS schedules (10,000 by default) on all versions of Node.js. Every tenth is also replayed.
// PROGRAMS selects some of them, separated by commas.

import { availableParallelism } from 'node:os';
import { findDivergence } from '../../../src/explore/divergence.ts';
import { planFor } from '../../../src/explore/strategies.ts';
import type { ScheduledCommand } from '../../../src/host/explore/scheduledCommand.ts';
import { conformancePrograms, withConformanceProgram } from '../../support/scheduledRuns.ts';
import type { SoakResult } from '../soak.ts';
import { findNodes } from './exploring.ts';

const replayEvery = 10;
/** It terminates a busy worker, whose last step a replay does not control. */
const mayDiverge = 'workers.mjs';

async function tryProgram(command: ScheduledCommand, runs: number, isExact: boolean): Promise<readonly string[]> {
  const baseline = await command.run({ seed: 0, delays: {} }, false);
  const problems: string[] = [];
  let next = 0;
  const work = async (): Promise<void> => {
    for (let seed = next++; seed < runs; seed = next++) {
      const { ended, output, schedule } = seed === 0 ? baseline : await command.run(planFor(seed, baseline.schedule), false);
      if (ended !== 0) problems.push(`seed ${seed} ended with ${ended}: ${output.slice(0, 300)}`);
      if (seed % replayEvery !== 1) continue;
      const replayed = await command.replay(schedule);
      const divergence = findDivergence(schedule, replayed.schedule);
      if (replayed.ended !== ended)
        problems.push(`the replay of seed ${seed} ended with ${replayed.ended}: ${replayed.output.slice(0, 300)}`);
      else if (isExact && divergence?.found)
        problems.push(`the replay of seed ${seed} differs at step ${divergence.step} of ${divergence.steps}`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  return problems;
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const nodes = Object.entries(await findNodes());
  const runs = Math.ceil(Number(process.env.RUNS ?? 10_000) / conformancePrograms.length / nodes.length);
  for (const name of process.env.PROGRAMS?.split(',') ?? conformancePrograms) {
    for (const [version, node] of nodes) {
      const problems = await withConformanceProgram(name, node, (command) => tryProgram(command, runs, name !== mayDiverge));
      yield {
        text: [`${name}, Node ${version}: ${runs} schedules, ${problems.length} problems`, ...problems.slice(0, 2)].join('\n    '),
        hasPassed: problems.length === 0,
      };
    }
  }
}
