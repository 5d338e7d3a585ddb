// Named messages, nodes and annotations of a real program, through the command line.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { exportText } from '../support/exportText.ts';
import { launchHere } from '../support/launchHere.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, makeFolder, programs, run } from '../support/runs.ts';

const cwd = join(programs, 'nodes');
const linesOf = (file: string) => Array.from(exportNdjson(loadTrace(file).trace), (line) => JSON.parse(line));
let trace: string;

beforeAll(async () => {
  const ended = await record(['transports.mjs'], { node: process.execPath, cwd });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  ({ trace } = ended);
});

it('messages on ports, IPC and sockets have names, also several in one write, and no content is recorded', () => {
  const messages = linesOf(trace).filter(({ type, name }) => type === 'message' && name !== '');
  const life = ['ipc ready', 'tcp hello', 'tcp vote', 'tcp voteReply'];
  expect(messages.map(({ transport, name }) => `${transport} ${name}`)).toEqual([...life, ...life, 'worker add', 'worker done']);
  expect(messages.slice(1, 3)).toMatchObject([34, 16].map((bytes) => ({ bytes, reason: 'none', basis: 'connection' })));
  expect(readFileSync(trace, 'latin1')).not.toMatch(/cret|hunter/);
});

it('a process that listens on the address of a killed one is the same node', () => {
  const loaded = loadTrace(trace).trace;
  expect(loaded.threads.map((_, thread) => threadName(loaded, thread))).toEqual([
    'boss',
    'helper',
    'transports.mjs',
    'transports.mjs (restart 1)',
  ]);
  const strips = layoutRows(new TraceIndex(loaded), defaultRowOptions).rows.filter(({ kind }) => kind === 'thread');
  expect(strips.slice(2)).toMatchObject([{ label: 'transports.mjs', subtitle: '1 restart' }]);
  const nodes = linesOf(trace).filter(({ type }) => type === 'node');
  expect(nodes.map(({ name, threads }) => `${name} ${threads.length}`)).toEqual(['boss 1', 'helper 1', 'transports.mjs 2']);
});

it.each(['--keep=1s'])('with %s, a node keeps the name, address and state that it has published at its start', async (keep) => {
  const ended = await record([keep, 'expiring.mjs'], { node: process.execPath, cwd });
  const { header, threads } = loadTrace(ended.trace).trace;
  expect(header.gaps).toHaveLength(1);
  expect(threads[0].node).toMatchObject({
    name: 'boss',
    title: 'first',
    addresses: [expect.any(String)],
    annotations: [{ text: '{"term":1}' }],
  });
});

it('a state is recorded when it changes, marks have their lines, and malformed annotations are counted', () => {
  const lines = linesOf(trace);
  const states = lines.filter(({ type }) => type === 'state');
  expect(states.map(({ values }) => values)).toEqual([{ count: 1 }, { count: 2 }, { count: 2, nested: '?' }]);
  const lineOf = (has: (line: { id: string; name: string }) => boolean) => lines.find(has).source.line;
  expect([lineOf(({ name }) => name === 'the end'), lineOf(({ id }) => id === states[0].event)]).toEqual([30, 33]);
  expect(lines[0].gaps).toContainEqual(expect.stringMatching(/^2 annotations were malformed: "state" must have/));
});

it.each(['--no-names', ...onlyThorough('--no-output')])('%s records no names and no annotations', async (option) => {
  const ended = await record([option, 'transports.mjs'], { node: process.execPath, cwd });
  expect(readFileSync(ended.trace, 'latin1')).not.toMatch(/voteReply|boss|"count"/);
});

it('check --invariants reports each result, and refuses a predicate that throws', async () => {
  const [file, quiet, broken] = ['invariants.cjs', 'quiet.cjs', 'broken.mjs'].map((name) => join(makeFolder(), name));
  const source = 'module.exports = { near: ({ b }) => b?.distance !== Infinity, alone: (nodes) => Object.keys(nodes).length < 2 };';
  writeFileSync(file, `setInterval(() => {}, 1000); ${source}`);
  writeFileSync(quiet, source);
  writeFileSync(broken, 'export const careless = ({ b }) => b.nothing.count > 0;');
  const valid = await record(['failover.mjs'], { node: process.execPath, cwd });
  const [checked, malformed, refused] = [
    // It must exit although the file leaves a timer.
    await run(process.execPath, [commandLine, 'check', valid.trace, '--json', '--invariants', file], { cwd }),
    await launchHere(cwd, ['check', trace, '--json', '--invariants', quiet]),
    await launchHere(cwd, ['check', valid.trace, '--invariants', broken]),
  ];
  const { findings, invariants } = JSON.parse(checked.stdout);
  expect([checked.code, findings[0], invariants]).toMatchObject([
    1,
    { rule: 'invariant-violated', severity: 'error', place: { line: 13 } },
    [
      { name: 'near', result: 'violated' },
      { name: 'alone', result: 'holds', cuts: 3 },
    ],
  ]);
  expect(JSON.parse(malformed.stdout).invariants).toMatchObject([{ result: 'unknown' }, { result: 'unknown' }]);
  expect(readFileSync(valid.trace, 'latin1')).not.toContain('hunter');
  expect(linesOf(valid.trace).filter(({ type }) => type === 'message')).toMatchObject([
    { name: 'lead', reason: 'none' },
    { name: 'led' },
    { name: 'late' },
    { reason: 'none' },
    { name: 'led' },
    { name: 'late' },
  ]);
  expect(refused).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining('careless could not be checked: TypeError') });
});

it('export writes the crash and the restart as a sequence diagram', async () => {
  expect(await exportText(trace, 'mermaid')).toMatch(
    /n0->>n2: vote\n {2}n2-->>n0: voteReply\n(?:.*….*\n)* {2}Note over n2: killed by its parent\n(?:.*….*\n)* {2}Note over n2: restarted\n/,
  );
});

it('export writes the clocks only into an SVG', async () => {
  const cwd = makeFolder();
  const exported = (format: string) => runCliHere(cwd, 'export', trace, '--format', format, '--with-clocks', '-o', 'clocks');
  await exported('svg');
  expect(readFileSync(join(cwd, 'clocks'), 'utf8')).toContain('>vector clock, in the order of the rows<');
  expect(await exported('mermaid')).toMatchObject({ code: 2, stderr: expect.stringContaining('--with-clocks needs --format svg') });
});
