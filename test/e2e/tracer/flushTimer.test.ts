// The timer that flushes records, which must not be visible to the program.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { runsUnder } from './tracedProgram.ts';

/**
 * A program with one timer whose callback takes so long that the flush timer is due as well. If Node ran both in the same pass,
 * the stack of promise reactions in the callback would contain `runNextTicks`.
 */
const oneTimer = `
let fired = 0, shared = 0;
const interval = setInterval(() => {
  setImmediate(() => {});
  Promise.resolve().then(() => { if (new Error().stack.includes('runNextTicks')) shared++; });
  const start = performance.now();
  while (performance.now() < start + 20);
  if (++fired === 8) clearInterval(interval);
}, 5);
process.on('exit', () => console.log(shared));`;

describe.each(nodes)('the flush timer, under Node $version', ({ path }) => {
  const { runTraced } = runsUnder(path);

  it('does not run in the same pass as a timer of the program', async () => {
    expect(await runTraced(oneTimer)).toMatchObject({ code: 0, stdout: '0\n', stderr: '' });
  });
});
