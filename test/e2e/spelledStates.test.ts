// What a diagram shows without an option: the states, cases and answers that the source spells, and nothing else of the program's data.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkInvariants } from '../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../src/analysis/nodes/graphOf.ts';
import { findLikelyValues } from '../../src/analysis/nodes/likelyValues.ts';
import { pointCode } from '../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { optionsFor } from '../../src/model/trace/likelyValues.ts';
import { labelOfMessage } from '../../src/model/trace/messageLabels.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { recordedBytesOf } from '../support/recordedBytes.ts';
import { record, recordSource } from './support/record.ts';
import { commandLine, makeFolder, programs, run } from './support/runs.ts';

const cwd = join(programs, 'nodes/spelled');
const planted = 'ZQXPLANTED';

async function recorded(...args: readonly string[]): Promise<{ readonly trace: Trace; readonly bytes: string }> {
  const ended = await record(args, { node: process.execPath, cwd, env: { ...process.env, PLANTED: planted } });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  return { trace: loadTrace(ended.trace).trace, bytes: recordedBytesOf(ended.trace) };
}

/** For each node that has the field: its values in turn. */
function bandsOf(trace: Trace, field: string): readonly string[] {
  const { nodes, points, states } = graphOf(trace);
  const values = nodes.map((): unknown[] => []);
  for (let point = 0; point < points.count; point++) {
    const value = points.kind[point] === pointCode.state ? states[points.detail[point]]?.[field] : undefined;
    if (value !== undefined && value !== values[points.node[point]].at(-1)) values[points.node[point]].push(value);
  }
  return values.filter(({ length }) => length > 0).map((each) => each.join(' '));
}

it.each([
  { variable: ['x', 'follower candidate leader'], member: ['rank', 'Low High'] },
  { frozen: ['stage', 'Idle Done'], imported: ['mood', 'calm angry'] },
  { replaced: ['kind', 'waiting running'], assigned: ['turn', 'mine yours nobody'] },
] as Record<string, string[]>[])('a state that the source spells is a band, also in nodes that never change it: %j', async (ways) => {
  const { trace } = await recorded('peers.ts', ...Object.keys(ways));
  for (const [field, values] of Object.values(ways))
    expect(bandsOf(trace, field)).toEqual([values, values.split(' ')[0], values.split(' ')[0]]);
  // The user has not chosen it, so an invariant has nothing to read.
  const invariants = [{ name: 'never', holds: () => false }];
  expect(checkInvariants({ ...trace, invariants })).toMatchObject([{ result: 'unknown' }]);
});

it('a field that gets a text from outside is no band, and the trace has nothing of that text', async () => {
  const { trace, bytes } = await recorded('peers.ts', 'assignedFromOutside', 'overwrittenByOtherFile', 'passedFromOutside', 'data');
  expect(graphOf(trace).states).toEqual([]);
  expect(bytes).toContain('other');
  expect(bytes).not.toContain(planted);
});

it('--no-names records no state, and --node-state only those that it names', async () => {
  expect((await recorded('--no-names', 'peers.ts', 'variable')).bytes).not.toMatch(/follower|candidate/);
  expect((await recorded('--node-state', 'stage', 'peers.ts', 'variable', 'frozen')).bytes).not.toMatch(/follower|candidate/);
});

it('the workers of an ordinary server get no band', async () => {
  const source = `const cluster = require('node:cluster');
    let link = 'connecting';
    setImmediate(() => { link = 'connected'; cluster.worker?.disconnect(); });
    if (cluster.isPrimary) for (let count = 0; count < 2; count++) cluster.fork();`;
  const { trace } = await recordSource('server.cjs', source);
  expect(recordedBytesOf(trace)).toContain('connecting');
  expect(graphOf(loadTrace(trace).trace).states).toEqual([]);
});

it('the small numbers and the flags of messages are offered, with the band and the number that the nodes keep too', async () => {
  const offered = findLikelyValues((await recorded('peers.ts', 'variable', 'data')).trace);
  expect(offered.map(({ name }) => name)).toEqual(['count', 'isSure', 'x', 'count', 'isUp']);
  expect(optionsFor(offered.filter(({ isLikely }) => isLikely)).join(' ')).toBe('--message-fields count,isSure --node-state x,count');
});

it('a form or JSON is named by a case that the code compares, a reply by its answer, and neither by input', async () => {
  const { trace, bytes } = await recorded('bodies.cjs');
  const { count, name, route, send } = trace.messages;
  const rows = Array.from({ length: count }, (_, row) => row).filter((row) => route[row] !== 0);
  expect(rows.sort((a, b) => send[a] - send[b]).map((row) => trace.strings[name[row]])).toEqual([
    ...['ALIVE', '200 for ALIVE', 'ELECT', 'YES', 'POST /', '200 for POST /'],
    ...['ELECT', '200 for ELECT', 'ALIVE', '200 for ALIVE'],
    ...['ELECT', '200 for ELECT', 'ALIVE', '200 for ALIVE'],
    ...['POST /order', '200 for POST /order', 'POST /order', '200 for POST /order'],
    ...['POST /ask', '200 granted for POST /ask'],
  ]);
  expect(graphOf(trace).names.map(({ text }) => text)).toContain('granted for POST /ask');
  expect(bytes).not.toMatch(new RegExp(`${planted}|SWORDFISH|LARGE`));
});

it('workers are named by their ids, and the report leads to the numbers in their text messages', async () => {
  const { stderr } = await run(process.execPath, [commandLine, 'run', '--out', join(makeFolder(), 'run.ctrace'), 'ring.cjs'], { cwd });
  expect(stderr).toMatch(/Values +trace-concurrency run --message-fields .?number1,number2.? /);
  const { trace } = await recorded('--message-fields', 'number1,number2', 'ring.cjs');
  expect(graphOf(trace).nodes.map(({ name }) => name)).toEqual(['ring.cjs', 'ring 5', 'ring 8', 'ring 3']);
  const labels = Array.from({ length: trace.messages.count }, (_, row) => labelOfMessage(trace, row));
  expect(labels.filter((label) => label.startsWith('BEAT')).sort()).toEqual(['BEAT(3, 30)', 'BEAT(5, 50)', 'BEAT(8, 80)']);
});

it.each([
  { lines: ['HOST=127.0.0.1 node named.cjs', 'HOST=127.0.0.2 node named.cjs'], names: /^named 127.0.0.1,named 127.0.0.2$/ },
  { lines: ['node named.cjs 6000', 'node named.cjs 7000'], names: /^named :\d{5},named :\d{5}$/ },
])('a command has one name in the output and in the picture, and not that of its timeout: $lines', async ({ lines, names }) => {
  const out = join(makeFolder(), 'run.ctrace');
  const { stdout } = await run(process.execPath, [commandLine, 'run', '--out', out, ...lines.flatMap((line) => ['--start', line])], {
    cwd,
  });
  const inPicture = graphOf(loadTrace(out).trace).nodes.map(({ name }) => name);
  expect(inPicture.join()).toMatch(names);
  const inOutput = [...stdout.matchAll(/^(.*?) *\| listens$/gm)].map(([, name]) => name);
  expect(inOutput.sort()).toEqual(inPicture.toSorted());
});

it('peers in one thread each have the band of their own object', async () => {
  const source = `import { once } from 'node:events';
    import { connect, createServer } from 'node:net';
    const peers = [];
    class Peer {
      turn = 'idle';
      constructor(at) {
        this.server = createServer((socket) => socket.once('data', () => {
          this.turn = at === 1 ? 'refused' : 'agreed';
          if (at < 2) peers[at + 1].call();
          this.server.close();
        })).listen(0, '127.0.0.1');
        this.call = () => connect(this.server.address().port, '127.0.0.1').end('{"type":"ask"}\\n');
      }
    }
    for (const at of [0, 1, 2]) await once((peers[at] = new Peer(at)).server, 'listening');
    peers[0].call();`;
  const { trace } = await recordSource('ports.mjs', source);
  expect(bandsOf(loadTrace(trace).trace, 'turn').toSorted()).toEqual(['idle agreed', 'idle agreed', 'idle refused']);
});
