// What a diagram shows without an option: the states, cases and answers that the source spells, and nothing else of the program's data.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { labelOfMessage } from '../../../src/model/trace/messageLabels.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';
import { bandsOf } from '../support/bands.ts';
import { launchHere } from '../support/launchHere.ts';
import { record, recordSource } from '../support/record.ts';
import { commandLine, makeFolder, programs, run } from '../support/runs.ts';

const cwd = join(programs, 'nodes/spelled');
const planted = 'ZQXPLANTED';

async function recorded(...args: readonly string[]): Promise<{ readonly trace: Trace; readonly bytes: string }> {
  const ended = await record(args, { node: process.execPath, cwd, env: { ...process.env, PLANTED: planted } });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  return { trace: loadTrace(ended.trace).trace, bytes: recordedBytesOf(ended.trace) };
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

it('a first thread that has started a worker sees each change without an assignment, also after thousands of callbacks', async () => {
  const source = `new (require('node:worker_threads').Worker)('', { eval: true });
    const me = { turn: 'mine' };
    const pass = () => { me.turn = 'yours'; };
    pass();
    let count = 0;
    (function next() {
      if (++count > 5000) Object.assign(me, count % 2 === 0 ? { turn: 'mine' } : { turn: 'nobody' });
      if (count < 5020) setImmediate(next);
    })();`;
  const { trace } = loadTrace((await recordSource('app.cjs', source)).trace);
  expect(observationsOf(trace, 'spelledState').filter(({ text }) => text === 'nobody')).toHaveLength(10);
});

it('a field that gets a text from outside is no band, and the trace has nothing of that text', async () => {
  const { trace, bytes } = await recorded('peers.ts', 'assignedFromOutside', 'overwrittenByOtherFile', 'passedFromOutside', 'data');
  expect(graphOf(trace).states).toEqual([]);
  expect(bytes).toContain('other');
  for (const kind of ['changingData', 'messageData'] as const) expect(observationsOf(trace, kind), kind).not.toEqual([]);
  expect(bytes).not.toContain(planted);
});

it.each([
  [[], ['follower', 'warm']],
  [['--no-names'], []],
  [['--node-state', 'cache'], ['warm']],
])('with the options %j, the trace has the states %j', async (options, states) => {
  const source = `let role = 'follower';
    let cache = 'cold';
    const { port1, port2 } = new MessageChannel();
    port2.once('message', () => { role = 'candidate'; cache = 'warm'; port2.close(); });
    port1.postMessage({ type: 'hello' });`;
  const bytes = recordedBytesOf((await recordSource('app.cjs', source, options)).trace);
  expect(['follower', 'warm'].filter((state) => bytes.includes(state))).toEqual(states);
  expect(bytes.includes('candidate')).toBe(states.includes('follower'));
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

it('copies of a server that only answer a client get no band, and a word among the data of a reply is not its name', async () => {
  const { trace, bytes } = await recorded('shop.cjs');
  expect(graphOf(trace).states).toEqual([]);
  expect(graphOf(trace).names.map(({ text }) => text)).toEqual(expect.arrayContaining(['200 for GET /sort', '200 for GET /order']));
  expect(bytes).not.toContain('SHIPPED');
});

it('both answers of a vote are names, although the code compares only one', async () => {
  const source = `const votes = [];
    const decide = () => (votes.length === 0 ? 'Agree' : 'Refuse');
    const server = require('node:http').createServer((_, response) => response.end(JSON.stringify({ vote: decide() })));
    server.listen(0, '127.0.0.1', async () => {
      for (const _ of [0, 1]) votes.push((await (await fetch('http://127.0.0.1:' + server.address().port)).json()).vote);
      if (!votes.every((each) => each === 'Agree')) server.close();
    });`;
  const { names } = graphOf(loadTrace((await recordSource('votes.cjs', source)).trace).trace);
  expect(names.filter(({ isReply }) => isReply).map(({ text }) => text)).toEqual(['Agree for GET /', 'Refuse for GET /']);
});

it('--node-state has the first values of an object that a constructor has been given', async () => {
  const { trace } = await recorded('--node-state', 'role,term', 'stored.cjs');
  expect([bandsOf(trace, 'role'), bandsOf(trace, 'term')]).toEqual([['follower candidate'], ['0 1']]);
});

it('a band changes no result of --expect', async () => {
  const starts = [0, 1].flatMap((id) => ['--start', `node ${join(cwd, 'greeting.cjs')} ${id}`]);
  const codeOf = async (expected: string, SWITCH: string): Promise<unknown> => {
    const args = ['explore', '--faults=all', '--no-timeline', '--runs=1', '--duration=1s', '--expect', expected, ...starts];
    return (await run(process.execPath, [commandLine, ...args], { cwd: makeFolder(), env: { ...process.env, SWITCH } })).code;
  };
  for (const change of ['changed', ''])
    expect([await codeOf('at most one greetings=9', change), await codeOf('at most one greetings=1', change)]).toEqual([0, 1]);
});

it('a cluster with a warning leads to its values too: those deep in a call, and the number that a node takes over', async () => {
  const out = join(makeFolder(), 'run.ctrace');
  const { stderr } = await run(process.execPath, [commandLine, 'run', '--out', out, 'calls.cjs'], { cwd });
  expect(stderr).toContain('not-awaited');
  expect(stderr).toMatch(/Values +trace-concurrency run --message-fields .?view.? --node-state .?lastView.? /);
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

it('workers are named by their ids, and --message-fields has the numbers in their text messages', async () => {
  const { trace } = await recorded('--message-fields', 'number1,number2', 'ring.cjs');
  expect(graphOf(trace).nodes.map(({ name }) => name)).toEqual(['ring.cjs', 'ring 5', 'ring 8', 'ring 3']);
  const labels = Array.from({ length: trace.messages.count }, (_, row) => labelOfMessage(trace, row));
  expect(labels.filter((label) => label.startsWith('BEAT')).sort()).toEqual(['BEAT(3, 30)', 'BEAT(5, 50)', 'BEAT(8, 80)']);
});

it.each([
  { lines: ['HOST=127.0.0.1 node named.cjs', 'HOST=127.0.0.2 node named.cjs'], names: /^named 127.0.0.1,named 127.0.0.2$/ },
  { lines: ['PORT=4001 INDEX=0 node named.cjs', 'PORT=4002 INDEX=1 node named.cjs'], names: /^named 0,named 1$/ },
  { lines: ['node named.cjs', 'node named.cjs 1', 'node named.cjs 2'], names: /^named,named 1,named 2$/ },
  { lines: ['node named.cjs 6000', 'node named.cjs 7000'], names: /^named :\d{5},named :\d{5}$/ },
])('a command has one name in the output and in the picture, and not that of its timeout: $lines', async ({ lines, names }) => {
  const out = join(makeFolder(), 'run.ctrace');
  const { stdout } = await launchHere(cwd, ['run', '--out', out, ...lines.flatMap((line) => ['--start', line])]);
  const inPicture = graphOf(loadTrace(out).trace).nodes.map(({ name }) => name);
  expect(inPicture.join()).toMatch(names);
  const inOutput = [...stdout.matchAll(/^(.*?) *\| listens$/gm)].map(([, name]) => name);
  expect(inOutput.sort()).toEqual(inPicture.toSorted());
});

it('a text in a variable can name a command in the output, but is not recorded', async () => {
  const out = join(makeFolder(), 'run.ctrace');
  const starts = ['A', 'B'].flatMap((end) => ['--start', `WHO=${planted}${end} node named.cjs`]);
  expect((await launchHere(cwd, ['run', '--out', out, ...starts])).stdout).toContain(`named ${planted}A`);
  expect(recordedBytesOf(out)).not.toContain(planted);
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
