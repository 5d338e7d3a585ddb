// The starts, wake-ups and ends of threads in the Messages view. An end is ordinary if the parent has asked for it.

import { expect, it } from 'vitest';
import { arrivalsIn } from '../../../src/analysis/blocks/arrivals.ts';
import { blocksOf, threadOfSlice } from '../../../src/analysis/blocks/blocks.ts';
import { happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { dependenciesOf } from '../../../src/analysis/path/dependencies.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { eventCode } from '../../../src/model/codes.ts';
import { describePoint } from '../../../src/viewmodel/diagram/describePoint.ts';
import { pictureOf } from '../../support/pencilClocks.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

/** A second worker sends a message after the first child has ended. `answer`: the child's code. `end`: the parent's. */
async function endOf(create: string, answer: string, end: string) {
  const files = {
    'app.mjs': `import { fork } from 'node:child_process';
      import { once } from 'node:events';
      import { Worker } from 'node:worker_threads';
      const child = ${create}('./child.cjs').on('error', () => {});
      await new Promise((resolve) => child.on('exit', resolve).on('message', () => { ${end} }));
      await once(new Worker('./last.cjs'), 'message');`,
    'child.cjs': `const { parentPort } = require('node:worker_threads');
      parentPort ? parentPort.postMessage({ type: 'done' }) : process.send({ type: 'done' });
      ${answer}`,
    'last.cjs': "require('node:worker_threads').parentPort.postMessage({ type: 'bye' });",
  };
  const trace = await traceOfRun({ files, args: ['--level=full', 'app.mjs'] });
  const arrangement = arrangeTrace(trace, defaultDiagramOptions);
  const { dots, bands } = pictureOf(arrangement).slice;
  const describeRow = (row: number) =>
    dots.filter((dot) => dot.row === row).map(({ point }) => describePoint(new TraceIndex(trace), arrangement, [point]));
  const { nodes, faults } = arrangement.diagram;
  const own = nodes.indexOf('child.cjs');
  return { trace, parent: describeRow(0), child: describeRow(own), faults, line: bands.filter(({ row }) => row === own) };
}

const idle = 'setInterval(() => {}, 1000);';
const survivor = `${idle} process.on('uncaughtException', () => setImmediate(() => parentPort.postMessage(1))); throw new Error('caught');`;

it('a terminated worker has an ordinary end, and its start and end pass clocks on without counting', async () => {
  const { parent, child, faults, line } = await endOf('new Worker', idle, 'child.terminate()');
  expect([...parent.slice(0, 4), ...child].map(({ title, clock }) => `${clock} ${title}`)).toEqual([
    '0,0,0 app.mjs created child.cjs',
    '1,1,0 app.mjs received done from child.cjs',
    '1,1,0 app.mjs terminated child.cjs',
    '1,1,0 app.mjs learned that child.cjs had ended',
    '0,0,0 child.cjs started',
    '0,1,0 child.cjs sent done to app.mjs',
    '1,1,0 child.cjs ended: terminated',
  ]);
  expect([faults, parent[3].states.rows[1]]).toEqual([[], 'ended']);
  expect(line).toMatchObject([{ fromX: child[0].x, toX: child[2].x, isDown: false }]);
});

it.each([
  ['new Worker', 'child.terminate()'],
  ['fork', "child.kill('SIGKILL')"],
])('the end of %s depends on %s, and not on its own last work', async (create, end) => {
  const { trace, parent } = await endOf(create, idle, end);
  const joinIn = (block: number) => arrivalsIn(trace, block).find((event) => trace.events.kind[event] === eventCode.join);
  const block = [...blocksOf(trace)[0]].find((each) => joinIn(each) !== undefined)!;
  const [latest] = dependenciesOf(trace, block);
  expect([threadOfSlice(trace, latest.block), latest.atNs, latest.event]).toEqual([0, parent[2].timeNs, joinIn(block)]);
  expect(happensBefore(indexClocks(trace), parent[1].event, trace.events.cause[joinIn(block)!])).toBe(true);
});

it.each([
  ['ended: killed by its parent', 'fork', idle, "child.kill('SIGKILL')"],
  ['went down: killed', 'fork', "process.on('message', () => process.kill(process.pid, 'SIGKILL'));", "child.send({ type: 'job' })"],
  ['went down: exit code 1', 'new Worker', 'process.exitCode = 1;', ''],
  ['ended: terminated', 'new Worker', survivor, "child.on('message', () => child.terminate())"],
  [
    'went down: exit code 1',
    'new Worker',
    "process.exit = () => { for (;;); }; throw new Error('broken');",
    "child.on('error', () => child.terminate())",
  ],
])('"%s" is the end of %s with %s', async (title, create, answer, end) => {
  const { parent, child, faults } = await endOf(create, answer, end);
  const calls = parent.filter((each) => each.title === 'app.mjs terminated child.cjs');
  expect(calls.map(({ clock }) => clock[0])).toEqual(title.startsWith('ended') ? [child.at(-1)!.clock[0]] : []);
  expect([child.at(-1)!.title, faults.length]).toEqual([`child.cjs ${title}`, title.startsWith('went down') ? 1 : 0]);
});

it('a call after the end of a worker has not terminated it', async () => {
  const sleep = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000);';
  const { parent, child } = await endOf('new Worker', 'process.exitCode = 1;', `${sleep} child.terminate();`);
  expect([parent[2].title, child.at(-1)!.clock[0]]).toEqual(['app.mjs learned that child.cjs had ended', 0]);
  expect(child.at(-1)!.title).toBe('child.cjs went down: exit code 1');
});

it("a wake-up by the user's Atomics.notify is a message, so it needs no indirect arrow", async () => {
  const app = `import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
    if (isMainThread) {
      const shared = new Int32Array(new SharedArrayBuffer(4));
      new Worker(import.meta.filename, { workerData: shared }).once('message', () => {
        const timer = setInterval(() => Atomics.notify(shared, 0) && clearInterval(timer), 200);
      });
    } else {
      parentPort.postMessage({ type: 'ready' });
      Atomics.wait(workerData, 0, 0);
    }`;
  const arrangement = arrangeTrace(
    await traceOfRun({ files: { 'app.mjs': app }, args: ['--level=full', 'app.mjs'] }),
    defaultDiagramOptions,
  );
  const { arrows, links } = pictureOf(arrangement).slice;
  expect(arrows.map(({ name }) => arrangement.diagram.names[name].text).sort()).toEqual(['Atomics.notify', 'ready']);
  expect(links.map(({ kind }) => kind)).toEqual(['start', 'end']);
});
