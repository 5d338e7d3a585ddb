// The work of the transform grows linearly with the source. It is counted in function calls, which don't depend on the machine.

import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { withCompileCache } from '../../support/compileCache.ts';

/** Has its own process, because V8 counts reliably only in code that is loaded afterwards. */
const printGrowth = `
  import { Session } from 'node:inspector/promises';
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true });
  const [, url, outer, part] = process.argv;
  const { transformed } = await import(url);
  async function countCalls(length) {
    await session.post('Profiler.takePreciseCoverage');
    transformed(outer.replace('…', Array.from({ length }, (_, at) => part.replaceAll('#', at)).join(' ')));
    const { result } = await session.post('Profiler.takePreciseCoverage');
    return result.flatMap(({ functions }) => functions).reduce((sum, { ranges }) => sum + ranges[0].count, 0);
  }
  process.stdout.write(String((await countCalls(400)) / (await countCalls(200))));`;

it.each([
  ['loops in one loop', 'while (ids) { … }', 'for (const id of ids) { const user = await get(id); }'],
  ['loops that read a store', 'let storage; …', 'async function f#(jobs) { for (const job of jobs) log(storage.getStore()); }'],
  ['functions that run once', '…', 'let n# = 0; async function f#x() { n# += await g(); } f#x();'],
])('twice as many %s need twice the work', (_, outer, part) => {
  const args = ['--input-type=module', '-e', printGrowth, new URL('../../unit/transform/instrument.ts', import.meta.url).href, outer, part];
  expect(Number(execFileSync(process.execPath, args, { encoding: 'utf8', env: withCompileCache }))).toBeCloseTo(2, 1);
});
