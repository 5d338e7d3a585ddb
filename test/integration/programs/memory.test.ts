// Memory of the tracer: awaits must not leave garbage that only a major collection removes.

import { describe, expect, it } from 'vitest';
import { runsUnder } from '../../e2e/tracer/tracedProgram.ts';
import { nodes } from '../../support/nodes.ts';

/** Prints by how many bytes the old space grew during many awaits, after all long-lived objects of the tracer have moved there. */
const awaits = `
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc');
const oldBytes = () => getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;
const work = async (n) => { await null; return n; };

async function waitOften(rounds) {
  for (let n = 0; n < rounds; n++) await work(n);
}
for (let n = 0; n < 100; n++) {
  await work(n);
  await waitOften(2);
}
for (let n = 0; n < 3; n++) collect();
const before = oldBytes();
for (let n = 0; n < 30_000; n++) {
  await work(n);
  await waitOften(2);
}
console.log(oldBytes() - before);`;

describe.each(nodes)('the tracer, under Node $version', ({ path }) => {
  const { runTraced } = runsUnder(path);

  it.each(['full', 'watch'] as const)('leaves no garbage of awaits in the old space at the %s level', async (level) => {
    const { code, stdout } = await runTraced(awaits, { file: 'program.mjs', level });
    expect(code).toBe(0);
    expect(Number(stdout)).toBeLessThan(500_000);
  });
});
