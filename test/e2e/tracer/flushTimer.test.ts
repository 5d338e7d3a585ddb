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
  if (++fired === 40) clearInterval(interval);
}, 5);
process.on('exit', () => console.log(shared));`;

/** Async hooks of the program must report only its own resources. The output comes last, because it creates resources too. */
const programHooks = `
const seen = {};
require('node:async_hooks').createHook({ init(id, type) { seen[type] = (seen[type] ?? 0) + 1; } }).enable();
let fired = 0;
const interval = setInterval(() => {
  setImmediate(() => {});
  if (++fired === 60) { clearInterval(interval); setImmediate(() => console.log(JSON.stringify(seen))); }
}, 5);`;

describe.each(nodes)('the flush timer, under Node $version', ({ path }) => {
  const { runPlain, runTraced } = runsUnder(path);

  it.each([
    ['does not run in the same pass as a timer of the program', oneTimer],
    ['is not reported to async hooks of the program', programHooks],
  ])('%s', async (_what, source) => {
    const [plain, traced] = [await runPlain(source), await runTraced(source)];
    expect({ code: traced.code, stdout: traced.stdout, stderr: traced.stderr }).toEqual({ code: 0, stdout: plain.stdout, stderr: '' });
    expect(plain.stdout).not.toBe('');
  });
});
