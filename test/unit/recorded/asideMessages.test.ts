// The messages that only carry the others are set aside, and an invariant finds nodes under all their names.

import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { storedRun } from '../../support/storedRuns.ts';
import { makeFolder } from '../cli/commandLine.ts';

async function runFiles(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const trace = await storedRun({ files, args: ['--level=full', ...args] });
  const { messages, names } = graphOf(loadTrace(trace).trace);
  return { trace, shown: Array.from(messages.name, (name) => names[name]).flatMap(({ text, aside }) => (aside ? [] : text)) };
}

it.each([
  ['', ['report', 'vote']],
  ["require('node:diagnostics_channel').channel('trace-concurrency').publish({ node: 'a' });", ['vote']],
])('a nameless report to the creator is hidden only if its node has named itself: %s', async (annotation, expected) => {
  const app = `const { Worker, isMainThread, parentPort, workerData } = require('node:worker_threads');
    const report = () => parentPort.postMessage(1);
    if (isMainThread) {
      const { port1, port2 } = new MessageChannel();
      for (const port of [port1, port2]) new Worker(__filename, { workerData: { port, votes: port === port1 }, transferList: [port] }).on('message', () => {});
    } else if (workerData.votes) {
      ${annotation}
      report();
      workerData.port.postMessage({ type: 'vote' });
    } else workerData.port.once('message', () => {});`;
  expect((await runFiles({ 'app.js': app }, 'app.js')).shown.filter(Boolean).sort()).toEqual(expected);
});

it('what a wrapper tells its own parent is hidden', async () => {
  const files = {
    'node_modules/wrapper/watch': "require('node:child_process').fork(__dirname + '/wrap.js', ['app.js']).on('message', () => {});",
    'node_modules/wrapper/wrap.js': "process.send({ cmd: 'loaded' }); process.argv.splice(1, 1); require(process.cwd() + '/app.js');",
    'app.js': '',
  };
  expect((await runFiles(files, '--start', 'node node_modules/wrapper/watch')).shown).toEqual([]);
});

it('an invariant finds unnamed copies under their positions, and counts each once', async () => {
  const { trace } = await runFiles(
    {
      'app.js': "for (const copy of 'ab') new (require('node:worker_threads').Worker)('./copy.js');",
      'copy.js': "require('node:diagnostics_channel').channel('trace-concurrency').publish({ state: { role: 'leader' } });",
    },
    'app.js',
  );
  const rules = `module.exports = {
        second: (nodes) => nodes['copy (2nd)'] === undefined,
        listed: (nodes) => Object.keys(nodes).every((name) => /^copy \\((1st|2nd)\\)$/.test(name)) };`;
  const { stdout } = await launchHere(makeFolder({ 'rules.cjs': rules }), ['check', trace, '--json', '--invariants=rules.cjs']);
  const results = JSON.parse(stdout).invariants.map(({ name, result }: Record<string, string>) => [name, result]);
  expect(Object.fromEntries(results)).toEqual({ second: 'violated', listed: 'holds' });
});

it('what a loader tells its parent on a socket is hidden', async () => {
  const files = {
    'node_modules/wrapper/cli': `const server = require('node:net').createServer((socket) => { socket.resume(); server.close(); });
      server.listen('s', () => require('node:child_process').spawn(process.execPath, ['-r', 'wrapper', 'app.js']));`,
    'node_modules/wrapper/index.js': "require('node:net').connect('s').end(JSON.stringify({ type: 'loaded' }));",
    'app.js': '',
  };
  expect((await runFiles(files, '--start', 'node node_modules/wrapper/cli')).shown).toEqual([]);
});

it('a node has the name of its command, and an invariant that reads another name ends check with code 2', async () => {
  const files = { 'x.js': "let role = 'a';" };
  const rules = "exports.absent = (nodes) => !nodes['x (2nd)'];";
  const { trace } = await runFiles(files, '--node-state=role', '--start', 'PORT=7600 node x.js', '--start', 'PORT=7601 node x.js');
  expect(graphOf(loadTrace(trace).trace).nodes.map(({ name }) => name)).toEqual(['x 7600', 'x 7601']);
  const { code, stderr } = await launchHere(makeFolder({ 'rules.cjs': rules }), ['check', trace, '--invariants=rules.cjs']);
  expect([code, stderr]).toEqual([2, expect.stringContaining('Use one of these names: "x 7600", "x 7601".')]);
});
