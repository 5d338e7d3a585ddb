// Simulates test/programs/lockstep/transports.mjs with and without the tracer, and with another seed.

import { join } from 'node:path';
import { expect } from 'vitest';
import { checksumsOf } from '../../../src/explore/cluster/compareRuns.ts';
import { printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { exportLinesOf, makeFolder } from './runs.ts';

const calm = { seed: 0, faults: [] };

/** `peers`: a letter for each sender. */
export async function expectSameRun(name: string, transport: string, peers: string, path: string): Promise<void> {
  const trace = join(makeFolder(), 'run.ctrace');
  await withSession(['transports.mjs', name], { node: path, isInPlace: true, environment: { PEERS: peers } }, async (session) => {
    const plain = await session.run(calm, usualRules);
    const traced = await session.run(calm, usualRules, { trace, isExplained: true });
    expect([printedBy(traced), checksumsOf(traced)]).toEqual([printedBy(plain), checksumsOf(plain)]);
    expect(printedBy(await session.run({ ...calm, seed: 1 }, usualRules))).not.toBe(printedBy(plain));
  });
  expect(exportLinesOf(trace, 'message')).toMatchObject(Array(4 * peers.length).fill({ transport, name: 'tell', reason: 'none' }));
}
