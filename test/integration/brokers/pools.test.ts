// Vitest runs its test files in tinypool up to version 3. The worker here is a stand-in at its place.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { sendsOf } from '../../../src/analysis/attribution/handoffs.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../../e2e/support/record.ts';
import { makeFolder, root } from '../../e2e/support/runs.ts';
import { describeActivities } from '../../support/describeActivities.ts';

it('the tasks of Vitest are no pool tasks, unlike those of another package', { timeout: 120_000 }, async () => {
  const files = ['vitest', 'images'].map((name) => {
    const folder = join(makeFolder(), 'node_modules', name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'worker.mjs'), `export default function ${name}() {}`);
    return join(folder, 'worker.mjs');
  });
  const tinypool = pathToFileURL(join(root, 'test/packages/brokers/node_modules/tinypool/dist/index.js'));
  const source = `const pool = new (await import('${tinypool}')).Tinypool({ maxThreads: 1 });
    for (const filename of ${JSON.stringify(files)}) await pool.run({}, { filename });
    await pool.destroy();`;
  const { trace } = loadTrace((await recordSource('main.mjs', source, ['--level=full'])).trace);
  expect(describeActivities(trace, 'poolTask')).toEqual({ 'images succeeded': 1 });
  expect(sendsOf(trace)).toHaveLength(1);
});
