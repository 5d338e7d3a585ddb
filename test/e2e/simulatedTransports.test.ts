// A simulated run is the same with and without the tracer. The simulation replaces internals that differ between versions of Node.js.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checksumsOf } from '../../src/explore/cluster/compareRuns.ts';
import { nodes } from '../support/nodes.ts';
import { printedBy, usualRules, withSession } from '../support/simulatedRuns.ts';
import { isThorough } from '../support/thorough.ts';
import { exportLinesOf, makeFolder } from './support/runs.ts';

const calm = { seed: 0, faults: [] };

const transports = [
  ['tls', 'tls'],
  ['ports', 'worker'],
] as const;

it.each(transports.flatMap(([name, transport]) => nodes.map((node) => ({ name, transport, ...node }))))(
  'a run over $name is the same with a tracer, whose trace has each message, in Node.js $version',
  async ({ name, transport, path }) => {
    const trace = join(makeFolder(), 'run.ctrace');
    await withSession(['transports.mjs', name], { node: path, isInPlace: true }, async (session) => {
      const plain = await session.run(calm, usualRules);
      const traced = await session.run(calm, usualRules, { trace, isExplained: true });
      expect([printedBy(traced), checksumsOf(traced)]).toEqual([printedBy(plain), checksumsOf(plain)]);
      if (name === 'tls' || isThorough) expect(printedBy(await session.run({ ...calm, seed: 1 }, usualRules))).not.toBe(printedBy(plain));
    });
    expect(exportLinesOf(trace, 'message')).toMatchObject(Array(12).fill({ transport, name: 'tell', reason: 'none' }));
  },
);
