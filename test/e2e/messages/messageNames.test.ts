// The names, values and states of a program that was not written for the tracer.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { describeMessage } from '../../../src/viewmodel/detail/describeMessage.ts';
import { exportText } from '../support/exportText.ts';
import { launchHere } from '../support/launchHere.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, programs } from '../support/runs.ts';

const cwd = join(programs, 'nodes');
const linesOf = (file: string) => Array.from(exportNdjson(loadTrace(file).trace), (line) => JSON.parse(line));
let trace: string;
let lines: ReturnType<typeof linesOf>;

const messagesOf = (transport: string, reason = 'none') =>
  lines.filter((line) => line.type === 'message' && line.transport === transport && line.reason === reason);
const namesOf = (transport: string, reason?: string) =>
  messagesOf(transport, reason).map(({ name, label, nameOrigin }) => `${label ?? name}: ${nameOrigin}`);

beforeAll(async () => {
  const ended = await record(['--level=full', '--message-fields=term,granted', '--node-state=role,term', 'unnamed.mjs'], {
    node: process.execPath,
    cwd,
  });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  ({ trace } = ended);
  lines = linesOf(trace);
});

it('a binary message is named after the call that builds it, also if Node.js writes it later', () => {
  expect(namesOf('tcp')).toEqual(['askForVotes: sender', 'latestBlock: sender', 'greet: sender']);
});

it('a datagram to 0.0.0.0 arrives, and a number has the name of its constant', () => {
  expect(namesOf('udp')).toEqual(['suspect: sender', 'PING: sender', 'PONG: sender', 'vote(2, yes): content']);
});

it('a body names a request only if its route has several names', () => {
  const requests = messagesOf('http').filter(({ status }) => status === undefined);
  expect(requests.map(({ name, route }) => [name, route])).toEqual([
    ['prepare', 'POST /message'],
    ['commit', 'POST /message'],
    ['POST /users', undefined],
  ]);
});

it('a response has the name that its request has from its body', () => {
  const responses = messagesOf('http').filter(({ status }) => status !== undefined);
  expect(responses.map(({ name }) => name)).toEqual(['200 for prepare', '200 for commit', '200 for POST /users']);
});

it('a refused connection is one message to that address, which does not arrive', () => {
  expect(namesOf('http', 'closed')).toEqual(['POST /election: protocol', 'abort: content']);
  expect(namesOf('tcp', 'closed')).toEqual(['ELECTION: content', 'askForVotes: sender']);
  const refused = [...messagesOf('http', 'closed'), ...messagesOf('tcp', 'closed')];
  expect([...new Set(refused.map(({ peer, receive }) => `${peer} ${receive}`))]).toEqual([
    expect.stringMatching(/^127\.0\.0\.1:\d+ null$/),
  ]);
});

it('a call of gRPC has its method and status, and a body that was written before the connection arrives', () => {
  expect(namesOf('http2')).toEqual(['Lookup: protocol', ': none', 'NOT_FOUND for Lookup: protocol']);
});

it('followed fields are states, without those between two assignments of one callback', () => {
  expect(lines.filter(({ type }) => type === 'state').map(({ values }) => JSON.stringify(values))).toEqual([
    '{"role":"follower","term":0}',
    '{"role":"candidate","term":1}',
    '{"role":"leader","term":1}',
    '{"role":"candidate","term":2}',
  ]);
});

it('the trace says which values it holds and which fields it has seen, and holds no others', async () => {
  expect(lines[0]).toMatchObject({ recordedValues: ['term', 'granted', 'role'], messageFields: ['type', 'term', 'granted', 'note'] });
  expect(readFileSync(trace, 'latin1')).not.toContain('private');
  expect((await runCliHere(cwd, 'info', trace)).stdout).toContain('holds the values of term, granted, role.');
});

it('the details of a message say where its name comes from, and show its values', () => {
  const index = new TraceIndex(loadTrace(trace).trace);
  const detailsOf = (name: string) =>
    JSON.stringify(describeMessage(index, Number(lines.find((line) => line.type === 'message' && line.name === name).id.slice(1))));
  expect(detailsOf('greet')).toMatch(/named after.*the code that sent it, probably at unnamed\.mjs:\d+/);
  expect(detailsOf('vote')).toMatch(/"title":"vote\(2, yes\)".*the content of the message.*"granted"/);
});

it.each([
  ['svg', />vote\(2, yes\)</, />leader[^<]*</],
  ['mermaid', /: vote#40;2, yes#41;\n/, /Note over n0: .*leader/],
])('a diagram as %s has the values on its arrows, and the followed states', async (format, arrow, state) => {
  const stdout = await exportText(trace, format);
  expect(stdout).toMatch(arrow);
  expect(stdout).toMatch(state);
});

it('invariants are checked on followed states', async () => {
  const file = join(makeFolder(), 'invariants.cjs');
  const forAll = (condition: string) => `(nodes) => Object.values(nodes).every(({ role, term }) => ${condition})`;
  writeFileSync(file, `module.exports = { a: ${forAll("role === 'follower' || term > 0")}, b: ${forAll('term < 2')} };`);
  const { invariants } = JSON.parse((await launchHere(cwd, ['check', trace, '--json', '--invariants', file])).stdout);
  expect(invariants).toMatchObject([{ result: 'holds' }, { result: 'violated' }]);
});

it('a diagram has the messages of a WebSocket on which only the client of node:http sends', async () => {
  const ended = await record(['--level=full', 'oneWayWebSocket.mjs'], { node: process.execPath, cwd });
  const arrows = Array.from((await exportText(ended.trace, 'mermaid')).matchAll(/>>n\d: (\w.*)/g), ([, label]) => label);
  expect(arrows).toEqual(['propose', 'commit']);
});

it('a diagram hides the handshakes of protocols, but no message that the program has named or sent', async () => {
  const ended = await record(['--level=full', 'handshakes.mjs'], { node: process.execPath, cwd });
  const stdout = await exportText(ended.trace, 'mermaid');
  const arrows = Array.from(stdout.matchAll(/>>n\d: (\w.*)/g), ([, label]) => label);
  expect(arrows).toEqual(['PUBLISH room', 'CONNECT', 'ping', 'PINGREQ', 'vote', 'sayYes', 'reportResult']);
});
