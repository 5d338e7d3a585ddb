// Each command belongs to its own call, however a library with a pool starts it and passes its answer on.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { callsOf, exactSourceOf, sourceOfCommand } from '../../../src/analysis/attribution/commandCalls.ts';
import { commandsOf } from '../../../src/analysis/attribution/commandFacts.ts';
import { unitsOf } from '../../../src/analysis/databases/races/units.ts';
import { callerOf } from '../../../src/analysis/services/transactions.ts';
import { nameOfTask } from '../../../src/analysis/waitGraph/describeWaits.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Command } from '../../../src/model/trace/commands.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** A pool of two connections, which writes a queued command when the answer of another call has arrived. */
const library = `
const queue = [];
const sockets = [0, 1].map(() => require('node:net').connect(Number(process.argv[2]), '127.0.0.1'));
const idle = [...sockets];
function serve() {
  if (idle.length === 0 || queue.length === 0) return;
  const socket = idle.shift();
  const { key, callback } = queue.shift();
  socket.once('data', () => {
    idle.push(socket);
    process.nextTick(serve);
    callback();
  });
  socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$' + key.length + '\\r\\n' + key + '\\r\\n');
}
function send(key, callback) {
  queue.push({ key, callback });
  serve();
}
const afterTicks = (count, callback) => (count === 0 ? callback() : process.nextTick(afterTicks, count - 1, callback));
const get = (key) => new Promise((resolve) => send(key, resolve));
const compiledAwait = (value, next) => new Promise((resolve) => resolve(value)).then(next);

exports.get = get;
exports.later = async (key) => get(await key);
exports.lazy = (key) => ({ then: (resolve) => get(key).then(resolve) });
exports.afterTicks = (key) => new Promise((resolve) => send(key, () => afterTicks(6, resolve)));
exports.afterImmediate = (key) => new Promise((resolve) => send(key, () => setImmediate(afterTicks, 2, resolve)));
exports.compiled = (key) => new Promise((resolve) => compiledAwait(get(key), () => void compiledAwait(Promise.resolve(), resolve)));
exports.transaction = async (callback) => {
  await get('begin');
  await get('again');
  await callback();
};
exports.close = () => sockets.forEach((socket) => socket.destroy());
`;

const program = `const store = require('store');
const load = async (key) => store.lazy(key);
async function handle(key) {
  await store.get(key);
  await load(key);
  await store.afterTicks(key);
  await store.afterImmediate(key);
  await store.compiled(key);
}
Promise.all(Array.from({ length: 12 }, (_, id) => handle('key' + id))).then(store.close);
`;

const returning = `const store = require('store');
async function load(key, how) {
  if (how === 'lazy')
    return store.lazy(key);
  if (how === 'variable') {
    const query = store.lazy(key);
    return query;
  }
  void store.get(key + ' before');
  try {
    return store.get(key);
  } finally {
    void store.get(key + ' after');
  }
}
const loadLater = async (key) =>
  store.later(key);
async function main() {
  await Promise.all(Array.from({ length: 4 }, () => load('lazy', 'lazy')));
  await Promise.all([store.get('busy'), store.get('busy'), load('queued'), load('variable', 'variable'), load('variable', 'variable')]);
  await loadLater('later');
  await store.get('last');
}
main().then(store.close);
`;

const server = `const store = require('store');
async function count() {
  await store.get('before');
  await store.transaction(async () => await store.get('within'));
}
const server = require('node:http').createServer((request, response) => {
  response.end();
  count().then(store.close);
  server.close();
});
server.listen(0, '127.0.0.1', () => require('node:http').get({ host: '127.0.0.1', port: server.address().port, agent: false }, (answer) => answer.resume()));
`;

async function recordProgram(source: string): Promise<Trace> {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/store'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/store/index.js'), library);
  writeFileSync(join(cwd, 'main.cjs'), source);
  const port = await startFakeRedis();
  const ended = await record(['--level=full', 'main.cjs', String(port)], { node: process.execPath, cwd });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  return loadTrace(ended.trace).trace;
}

it('a command gets its call and its line from a returned thenable, a deferred answer and a compiled await', async () => {
  const trace = await recordProgram(program);
  const { byCommand } = callsOf(trace);
  const byKey = Map.groupBy(commandsOf(trace), ({ content }) => content?.inputs[0]);
  expect(byKey.size).toBe(12);

  for (const commands of byKey.values()) {
    const handler = byCommand.get(commands[0])!.task;
    const lines = commands.map((command) => {
      const task = byCommand.get(command)?.task ?? -1;
      const isOwn = task === handler || trace.tasks.parent[task] === handler;
      return isOwn ? trace.sources.line[sourceOfCommand(trace, command)] : 'not its call';
    });
    expect(lines).toEqual([4, 2, 6, 7, 8]);
  }
});

it('a returned query has the line of its return, and one that is neither awaited nor returned has none', async () => {
  const trace = await recordProgram(returning);
  const lineOf = (command: Command): number => trace.sources.line[exactSourceOf(trace, command)];
  const ofLoad = commandsOf(trace).filter((command) => nameOfTask(trace, callerOf(trace, command)) !== 'main');
  expect(ofLoad.map(lineOf)).toEqual([4, 4, 4, 4, 0, 11, 0, 7, 7, 17]);
});

it('a callback of a library belongs to the call that a request has left running, and to that request', async () => {
  const { accesses } = unitsOf(await recordProgram(server));
  const [before, within] = [accesses[0], accesses.at(-1)!];
  expect(before.request).toBeGreaterThanOrEqual(0);
  expect(within.request).toBe(before.request);
  expect(within.callers[1]?.task).toBe(before.callers[0].task);
});
