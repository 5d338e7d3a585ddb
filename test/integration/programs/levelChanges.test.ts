// No false facts arise where the level of a thread changes, however often.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { lookCloser } from '../../../src/host/runFolder/lookCloser.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { startDirectly } from '../../e2e/support/directRun.ts';
import { type Line, makeFolder, programs } from '../../e2e/support/runs.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

const linesOf = (trace: Trace): readonly Line[] => Array.from(exportNdjson(trace), (line) => JSON.parse(line) as Line);
const spansOf = (lines: readonly Line[], kind: string): readonly Line[] =>
  lines.filter((line) => line.type === 'span' && line.kind === kind);
const overlapNs = (a: Line, b: Line): number => Math.min(Number(a.endNs), Number(b.endNs)) - Math.max(Number(a.startNs), Number(b.startNs));

const leaves = [
  'null',
  'sleep(1)',
  'sleep(9)',
  'immediate()',
  'new Promise((done) => setTimeout(done, 20))',
  'new Promise((done) => process.nextTick(done))',
  'stat(".")',
  '{ then: (done) => void setTimeout(done, 5) }',
  'Promise.race([sleep(2), sleep(30)])',
];

/** An expression to await. Everything that it starts ends. */
const { awaited } = fc.letrec<{ awaited: string; nested: string }>((tie) => ({
  awaited: fc.oneof({ maxDepth: 3 }, fc.constantFrom(...leaves), tie('nested'), tie('nested')),
  nested: fc
    .tuple(tie('awaited'), tie('awaited'))
    .chain(([a, b]) =>
      fc.constantFrom(
        `known(async () => { await (${a}); await (${b}); })`,
        `(async () => { await (${a}); return (${b}); })()`,
        `(async () => { await (${a}); throw 1; })().catch(() => (${b}))`,
        `(async () => { try { await known(async () => { await (${a}); throw 1; }); } catch { await (${b}); } })()`,
        `(async () => { for await (const _ of (async function* () { yield (${a}); yield 1; })()) await (${b}); })()`,
        `Promise.all([${a}, ${b}])`,
      ),
    ),
}));

/** Runs the expressions for a while, with idle times that it records along with how long the thread worked in them. */
const programOf = (expressions: readonly string[]): string => `
import { stat } from 'node:fs/promises';
import { setImmediate as immediate, setTimeout as sleep } from 'node:timers/promises';
async function known(body) { await body(); }
for (let round = 0; round < 8; round++) {
  const until = performance.now() + 120;
  await Promise.all([${expressions.map((text) => `(async () => { do { await (${text}); await sleep(1); } while (performance.now() < until); })()`)}]);
  const start = performance.now();
  const { active } = performance.eventLoopUtilization();
  await sleep(80);
  const end = performance.now();
  performance.measure(String((performance.eventLoopUtilization().active - active) * 1e6), { start, end });
  console.log();
}`;

const switchings = [
  ...nodes.map((node) => ({ ...node, writeMode: 'mapped' as const })),
  ...onlyThorough({ ...nodes[0], writeMode: 'buffered' as const }),
];

it.each(switchings)(
  'property: rapid changes of the level leave no pending task and no false stall, under Node $version, $writeMode',
  async ({ path, writeMode }) => {
    const file = join(makeFolder(), 'random.mjs');
    writeFileSync(file, programOf(await fc.sample(awaited, { numRuns: 30 })));
    const run = startDirectly(path, file, { level: 'watch', writeMode, thresholds: realThresholds });
    let changes = 0;
    const timer = setInterval(() => lookCloser(run.folder, changes++ % 2 === 0 ? 3600e9 : 0), 37);
    const trace = await run.trace.finally(() => clearInterval(timer));

    const lines = linesOf(trace);
    expect([trace.header.ended?.code, spansOf(lines, 'look').length > 2]).toEqual([0, true]);
    expect(checkTrace(trace)).toEqual([]);
    expect(lines.filter((line) => line.type === 'task' && line.outcome === 'pending')).toEqual([]);
    const idleTimes = spansOf(lines, 'performance.measure');
    const running = [...spansOf(lines, 'stall'), ...lines.filter((line) => line.type === 'slice')];
    expect(running.filter((line) => idleTimes.some((idle) => overlapNs(line, idle) > Number(idle.name) + 20e6))).toEqual([]);
    expect(collectFindings(trace).filter(({ rule }) => rule !== 'event-loop-blocked')).toEqual([]);
  },
);

it('a connection that outlasts changes of the level has no message that arrives after the next one was sent', async () => {
  const run = startDirectly(process.execPath, join(programs, 'levels/keepAlive.mjs'), { level: 'watch' });
  let changes = 0;
  const timer = setInterval(() => lookCloser(run.folder, changes++ % 2 === 0 ? 3600e9 : 0), 170);
  const lines = linesOf(await run.trace.finally(() => clearInterval(timer)));

  const times = new Map(lines.filter((line) => line.type === 'event').map(({ id, timeNs }) => [id, Number(timeNs)]));
  const messages = lines
    .filter((line) => line.type === 'message' && line.send !== null && line.receive !== null)
    .map(({ name, send, receive }) => ({ name, sentNs: times.get(send)!, receivedNs: times.get(receive)! }))
    .sort((a, b) => a.sentNs - b.sentNs);
  expect([spansOf(lines, 'look').length > 1, messages.length > 100]).toEqual([true, true]);
  expect(messages.filter(({ receivedNs }, index) => receivedNs > messages[index + 1]?.sentNs)).toEqual([]);
});
