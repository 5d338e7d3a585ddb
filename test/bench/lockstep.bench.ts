// How fast the Raft template runs in lockstep, with the starts of its processes.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Session } from '../../src/cli/explore/faults/session.ts';
import { raftClients, raftServers, raftTemplate, usualRules, withSession } from '../support/simulatedRuns.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

const rounds = 5;
/** The first election is over by then. */
const pointMs = 2000;

/** Returns the simulated and the real milliseconds of each run but the first, which compiles the program. */
function measure(command: readonly string[], untilMs?: number, trace?: string): Promise<readonly (readonly [number, number])[]> {
  return withSession(command, { cwd: raftTemplate }, async (session: Session) => {
    const times: [number, number][] = [];
    for (let seed = 0; seed <= rounds; seed++) {
      const startMs = performance.now();
      const rules = { ...usualRules, ...(untilMs !== undefined && { untilMs }) };
      const { endMs } = await session.run({ seed, faults: [] }, rules, { trace, isExplained: trace !== undefined });
      times.push([endMs, performance.now() - startMs]);
    }
    return times.slice(1);
  });
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-lockstep-'));
  const speeds = async (command: readonly string[]) => (await measure(command)).map(([simulatedMs, realMs]) => simulatedMs / realMs);
  const target = { target: 5, lessIsBetter: false };
  const all = [...raftServers, ...raftClients];
  try {
    return [
      createResult('lockstep: simulated ÷ real time, three Raft servers for 30 s', '×', await speeds(raftServers), target),
      createResult('lockstep: simulated ÷ real time, with their clients for 5 s', '×', await speeds(all), target),
      createResult(
        'lockstep: a recorded run up to its second 2, as for a replay with a fault',
        'ms',
        (await measure(all, pointMs, join(folder, 'run.ctrace'))).map(([, realMs]) => realMs),
        { target: 2000 },
      ),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
