// With the debugger's `skipFiles`, the ends of an arrow are the user's call and handler, and not the helper between them.

import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { locateLibraries } from '../../../src/tracer/loading/libraries.ts';
import { SkipFiles } from '../../../src/tracer/loading/skipFiles.ts';
import { listArrowEnds, quoteLine } from '../../support/arrowEnds.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const launchWith = (...lists: readonly unknown[]): string => `// A comment.
{ "url": "http://a/*", "configurations": [${lists.map((list) => `{ "skipFiles": ${JSON.stringify(list)}, /* , */ },`).join('')}] }`;

const files = {
  '.vscode/launch.json': launchWith(['<node_internals>/**', `\${workspaceFolder}/lib/**`]),
  'lib/bus.mjs': `const waiting = [];
export const send = (socket, ...messages) => socket.write(messages.map((each) => JSON.stringify(each) + '\\n').join(''));
export function ask(socket, ...messages) {
  send(socket, ...messages);
  return new Promise((resolve) => waiting.push(resolve));
}
export function listen(socket, handlers) {
  socket.on('data', (data) => String(data).trim().split('\\n').forEach((line) => dispatch(socket, handlers, JSON.parse(line))));
}
async function dispatch(socket, handlers, { type }) {
  if (type === 'ping') return send(socket, { type: 'pong' });
  if (!handlers[type]) return waiting.shift()();
  const answer = await handlers[type]();
  if (answer) send(socket, { type: answer });
}
export function repeat(body) { for (let i = 0; i < 10000; i++) body(); }`,
  'server.mjs': `import { createServer } from 'node:net';
import { parentPort } from 'node:worker_threads';
import { listen, repeat } from './lib/bus.mjs';
const inner = () => ({ name: 'sum' });
const handlers = {
  add: () => inner().name,
  async load() { await null; return 'rows'; },
  log() {},
  flush() { return 'flushed'; },
};
repeat(function hot() {});
const server = createServer((socket) => { listen(socket, handlers); server.close(); });
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`,
  'main.mjs': `import { once } from 'node:events';
import { connect } from 'node:net';
import { Worker } from 'node:worker_threads';
import { ask, listen } from './lib/bus.mjs';
const [port] = await once(new Worker('./server.mjs'), 'message');
const socket = connect(port, '127.0.0.1');
listen(socket, {});
await ask(socket, { type: 'add' });
await ask(socket, { type: 'ping' });
await ask(socket, { type: 'load' });
await ask(socket, { type: 'log' }, { type: 'flush' });
socket.end();`,
};

function makeProject(contents: Readonly<Record<string, string>>): string {
  const folder = realpathSync(makeFolder());
  for (const [name, text] of Object.entries(contents)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

let trace: Trace;
let ends: readonly string[];

beforeAll(async () => {
  const cwd = makeProject(files);
  trace = loadTrace((await record(['--level', 'full', 'main.mjs'], { node: process.execPath, cwd })).trace).trace;
  ends = listArrowEnds(trace);
});

const lineOf = (end: string): string | undefined => ends.find((each) => each.includes(` ${end} `))?.split(' @ ')[1];

it('an arrow in the swim-lanes has the call and the handler', async () => {
  const index = trace.messages.name.findIndex((name) => trace.strings[name] === 'add');
  const { source, receiveSource } = await sourceOfTrace(trace).detail({ kind: 'message', index });
  expect(quoteLine(source)).toBe("main.mjs: await ask(socket, { type: 'add' });");
  expect(quoteLine(receiveSource)).toBe('server.mjs: add: () => inner().name,');
});

it.each([
  ['sent add', /^main.*'add'/],
  ['received add', /^server.mjs: add:/],
  ['sent sum', /^server.mjs: add:/],
  ['received sum', /^main.*'add'/],
  ['received load', /^server.mjs: async load/],
  ['sent rows', /^server.mjs: async load/],
])('in the Messages view, "%s" opens the call or its handler', (end, line) => {
  expect(lineOf(end)).toMatch(line);
});

it.each(['received ping', 'sent pong', 'received flush'])('"%s" stays in the helper, because no handler is known to be its own', (end) => {
  expect(lineOf(end)).toMatch(/^bus.mjs/);
});

it('only the functions that skipped code calls have records, and a loop gives one', () => {
  const names = observationsOf(trace, 'handlerCalled').map(({ source }) => trace.strings[trace.sources.name[source]]);
  expect(names).toEqual(['hot', 'add', 'log', 'flush']);
});

it.each([
  ['a pattern for any folder', launchWith(['**/bus.js']), ['lib/bus.js']],
  ['a negated pattern', launchWith(['**/lib/**', '!**/bus.js']), ['lib/own.js']],
  ['two configurations', launchWith(['**/bus.js'], ['**/own.js']), ['lib/bus.js', 'lib/own.js']],
  ['only Node.js and packages', launchWith(['<node_internals>/**', '**/node_modules/**']), []],
  ['a wrong type', launchWith(7), []],
  ['a cut file', '{ "configurations": [', []],
])('reads a launch.json with %s', (_, launch, expected) => {
  const folder = makeProject({ '.vscode/launch.json': launch, 'other/.vscode/launch.json': launchWith() });
  locateLibraries(join(import.meta.dirname, '../../../dist'), folder);
  const skipFiles = new SkipFiles();
  expect(skipFiles.mayHaveHandlers(join(folder, 'main.js'))).toBe(expected.length > 0);
  expect(['main.js', 'lib/bus.js', 'lib/own.js', 'other/bus.js'].filter((file) => skipFiles.has(join(folder, file)))).toEqual(expected);
});
