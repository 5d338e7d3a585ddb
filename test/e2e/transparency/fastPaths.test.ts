// The tracer doesn't push the program onto slow paths of V8.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** Shrinks the heap between two series of ticks, as V8 does in an idle process, and prints what V8 has learned about `nextTick`. */
const ticksAroundCollection = `
function ticks(count, done) {
  if (count === 0) setTimeout(done, 1);
  else process.nextTick(ticks, count - 1, done);
}
ticks(50, () => {
  gc({ type: 'major', execution: 'sync', flavor: 'last-resort' });
  ticks(50, () => new Function('f', '%DebugPrint(f)')(process.nextTick));
});
`;

describe.each(nodes)('under Node $version', ({ path }) => {
  it.each(['watch', 'full'])('process.nextTick stays monomorphic at level %s after V8 has shrunk the heap', async (level) => {
    const file = join(makeFolder(), 'ticks.cjs');
    writeFileSync(file, ticksAroundCollection);
    const { stdout } = await record(['--level', level, '--', path, '--expose-gc', '--allow-natives-syntax', file], { node: path });
    // Newer versions of Node.js create a tick with a class, whose shape V8 keeps. Only the slot of that call is left in `nextTick`.
    const hasLiteral = !/new TickObject/.test(stdout);
    const slots = hasLiteral ? /(?<=DefineKeyedOwnPropertyInLiteral )[A-Z]+/g : /(?<=slot #\d+ Call )(?!UNINITIALIZED)[A-Z]+/g;
    expect(new Set(stdout.match(slots))).toEqual(new Set(['MONOMORPHIC']));
  });

  it('recording through several windows of the file detaches no ArrayBuffer', async () => {
    const file = join(makeFolder(), 'awaits.mjs');
    // At a normal end, Node.js detaches the buffer.
    writeFileSync(file, 'for (let count = 0; count < 100_000; count++) await count;\nprocess.exit();');
    const { stdout } = await record(['--level', 'full', '--', path, '--trace-protector-invalidation', file], { node: path });
    expect(stdout).toContain('protector cell PromiseHook');
    expect(stdout).not.toContain('protector cell ArrayBufferDetaching');
  });
});
