// Which nodes restart, and which are down at the end.

import { expect, it } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Invariant } from '../../../src/model/trace/nodes.ts';
import { exportLinesOf } from '../../e2e/support/runs.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';

const runOf = (file: string, ...args: string[]) => storedRun({ files: programFiles('nodes', file), args: [file, ...args] });

it('a worker of a cluster and a named thread can restart, but jobs and the threads of a pool do not', async () => {
  const nodes = exportLinesOf(await runOf('restarts.mjs'), 'node') as unknown as { name: string; threads: unknown[] }[];
  const restarted = nodes.filter(({ threads }) => threads.length > 1);
  expect(restarted.map(({ name, threads }) => `${name} ${threads.length}`)).toEqual(['actor 2', 'restarts 1 2']);
});

it('a node that throws after the last message is down, and the last one that is stopped is not', async () => {
  const resultOf = async (end: string) => {
    let hasStarted = false;
    const holds: Invariant['holds'] = ({ a }) => {
      hasStarted ||= a !== undefined;
      return a !== undefined || !hasStarted;
    };
    const invariants: Invariant[] = [{ name: 'led', holds }];
    return checkInvariants({ ...loadTrace(await runOf('lateEnds.mjs', end)).trace, invariants })[0].result;
  };
  expect([await resultOf('crash'), await resultOf('stop')]).toEqual(['violated', 'holds']);
});
