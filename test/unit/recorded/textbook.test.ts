// The diagrams of textbook algorithms without annotations: their clocks, and which parent is folded away as a launcher.

import { describe, expect, it } from 'vitest';
import { graphWithOutputOf } from '../../../src/analysis/nodes/graphOf.ts';
import { arrangeTrace } from '../../../src/layout/diagram/arrange.ts';
import { type DiagramOptions, defaultDiagramOptions, launcherKey } from '../../../src/layout/diagram/diagram.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { pictureOf } from '../../support/pencilClocks.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

const arranged = (trace: Trace, options: Partial<DiagramOptions> = {}) => arrangeTrace(trace, { ...defaultDiagramOptions, ...options });
const runOf = (algorithm: string) =>
  traceOfRun({ files: programFiles('textbook', 'main.mjs', 'network.mjs', algorithm), args: ['--level=full', 'main.mjs', algorithm] });

it.each(['ricartAgrawala.mjs', 'chandyLamport.mjs', 'ringElection.mjs'])('%s has the clocks that its nodes count', async (algorithm) => {
  const trace = await runOf(algorithm);
  const [vectors, timestamps] = [false, true].map((usesLamport) =>
    pictureOf(arranged(trace, { showsClocks: true, usesLamport })).slice.dots.filter(({ clock }) => clock !== undefined),
  );
  const drawn = vectors.map(({ row, clock }, at) => `${row}: ${clock} at ${timestamps[at].clock}`);
  const printed = graphWithOutputOf(trace).texts.filter((text) => /^\d: /.test(String(text)));
  expect(printed.length).toBeGreaterThan(15);
  expect(drawn.sort()).toEqual(printed.sort());
});

it('the launcher is folded away, and comes back with the texts of its messages as their names', async () => {
  const trace = await runOf('ricartAgrawala.mjs');
  const [folded, whole] = [[], [launcherKey]].map((toggled) => {
    const { nodes, names, launcher } = arranged(trace, { toggled }).diagram;
    return [launcher, nodes.length, names.flatMap(({ text, count, isHidden }) => (count > 0 && !isHidden ? text : [])).sort()];
  });
  expect(folded).toEqual(['main.mjs', 3, ['reply', 'request']]);
  expect(whole).toEqual(['main.mjs', 4, ['done', 'main.mjs:13', 'peers', 'port', 'ready', 'reply', 'request']]);
});

describe('a parent of two workers', () => {
  /** Each step waits for the previous one. `a>p:yes` is a message from the worker a to the parent, and `a>b:hello` one between the workers. */
  const play = `module.exports = async (self, ports) => {
      const inboxes = Object.fromEntries(Object.entries(ports).map(([name, port]) => [name, require('node:events').on(port, 'message')]));
      for (const [from, to, type] of require('./steps.cjs')) {
        if (from === self) ports[to].postMessage({ type });
        if (to === self) await inboxes[from].next();
      }
      if (self !== 'p') process.exit();
    };`;
  const main = `const { Worker } = require('node:worker_threads');
    const { port1, port2 } = new MessageChannel();
    const start = (name, port) => new Worker(__dirname + '/worker.cjs', { name, workerData: { name, port }, transferList: [port] });
    require('./play.cjs')('p', { a: start('a', port1), b: start('b', port2) });`;
  const worker = `const { parentPort, workerData: { name, port } } = require('node:worker_threads');
    require('./play.cjs')(name, { p: parentPort, [name === 'a' ? 'b' : 'a']: port });`;

  it.each([
    ['starts and stops them', true, 'p>a:go p>b:go a>b:hello b>a:hello a>p:done b>p:done p>a:stop p>b:stop'],
    ['coordinates a commit', false, 'p>a:prepare p>b:prepare a>p:yes b>p:yes p>a:commit p>b:commit'],
    ['decides after they have talked', false, 'p>a:prepare p>b:prepare a>b:hello b>p:yes a>p:yes p>a:commit p>b:commit a>p:ok b>p:ok'],
    ['grants a lock', false, 'a>p:lock p>a:grant a>b:hello a>p:unlock b>p:lock p>b:grant b>a:hello b>p:unlock'],
    ['passes a message on', false, 'a>p:token p>b:token b>a:hello'],
    ['gives one of them several jobs', false, 'p>a:job p>a:job p>b:job a>b:hello'],
  ])('that %s is a launcher: %s', async (_, isLauncher, script) => {
    const steps = `module.exports = ${JSON.stringify(script.split(' ').map((step) => step.split(/[>:]/)))};`;
    const files = { 'main.cjs': main, 'worker.cjs': worker, 'play.cjs': play, 'steps.cjs': steps };
    const { nodes } = arranged(await traceOfRun({ files, args: ['--level=full', 'main.cjs'] })).diagram;
    expect(nodes).toEqual(isLauncher ? ['a', 'b'] : ['main.cjs', 'a', 'b']);
  });
});
