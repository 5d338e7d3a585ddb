// `why` follows values to their origins, through other calls, awaits, workers and servers.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, programs } from '../support/runs.ts';

const cwd = join(programs, 'values');
const lines = readFileSync(join(cwd, 'flows.mjs'), 'utf8').split('\n');
const lineOf = (name) => lines.findIndex((line) => line.endsWith(`s: ${name}`)) + 1;
const at = (name) => `flows.mjs:${lineOf(name)}`;
let trace = '';

beforeAll(async () => {
  ({ trace } = await record(['--variables', 'flows.mjs'], { cwd, node: process.execPath }));
});

async function why(...args) {
  const { stdout, stderr } = await runCliHere(cwd, 'why', trace, '--json', ...args);
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

const step = (kind, name) => expect.objectContaining({ kind, place: expect.objectContaining({ line: lineOf(name) }) });

it('puts the write of another request first, from the line of the client that has printed', async () => {
  const { origins } = await why(at('sum'));
  expect(origins[0].message).toBe(
    `rate.factor was 7 at ${at('answer')}. This request had set it to 2; GET /7 set it to 7 at ${at('factor')}, while this one waited at ${at('wait')}.`,
  );
  expect(origins[0].related.map(({ place }) => place.line)).toEqual(['factor', 'wait', 'answer'].map(lineOf));
  expect(origins).toContainEqual(step('message', 'answer'));
  expect((await why('--output', 'wrong sum')).origins).toEqual(origins);
});

it.each([
  ['a write that came only after the read', 'saved', step('late', 'late'), "Only after that read, save('a') set it to 1"],
  ['a call that another one has overtaken', 'shown', step('overtaken', 'push'), `had started earlier, but waited at ${at('slow')}`],
  ['that hot code leaves the writer unknown', 'level', step('unknown', 'level'), `a later write at ${at('hot')} has no record`],
  ['that an equal argument of an indirect call is only presumed', 'other', step('presumed', 'indirect'), 'presumably the equal value'],
  ['that the argument of a function that was handed out is only presumed', 'rate', step('presumed', 'unbound'), 'presumably'],
  ['that an equal element of a list is only presumed', 'next', step('presumed', 'taken'), 'presumably'],
  ['a later call that got the object and an equal value', 'width', step('presumed', 'again'), 'may have been changed by Reflect.set('],
  ['that code outside has changed a field', 'mode', step('outside', 'mode'), 'changed outside your code'],
])('first tells %s', async (_, name, first, text) => {
  const { origins } = await why(at(name));
  expect(origins[0]).toEqual(first);
  expect(origins[0].message).toContain(text);
});

it.each([
  ['the call that has changed the object of a package', 'page', step('presumed', 'effect')],
  ['the write before a spread', 'limit', step('write', 'chosen')],
  ['the write of a private field in its own class', 'secret', step('write', 'base')],
  ['the line that has resolved a member of Promise.all', 'member', step('computed', 'resolved')],
  ['the call that had the same key', 'stored', step('presumed', 'keyed')],
  ['an equal value that went into a stream', 'line', step('presumed', 'equal')],
  ['the line of the server that has answered node:http', 'statusCode', step('message', 'status')],
])('finds %s', async (_, name, expected) => {
  expect((await why(at(name))).origins).toContainEqual(expected);
});

it('ends at the command of a database, and tells the write that came after it', async () => {
  const port = await startFakeRedis();
  const project = makeFolder();
  cpSync(join(cwd, 'stored.cjs'), join(project, 'stored.cjs'));
  cpSync(join(programs, 'services/redis.cjs'), join(project, 'node_modules/redis/index.js'));
  const stored = await record(['--variables', 'stored.cjs', String(port)], { cwd: project, node: process.execPath });
  const { origins } = JSON.parse((await runCliHere(cwd, 'why', stored.trace, '--output', 'stock', '--json')).stdout);
  expect(origins.slice(0, 2).map(({ message }) => message)).toEqual([
    "Only after Redis GET at stored.cjs:13 came Redis SET by redis.set('stock', 4), in save(4), at stored.cjs:7. That call was still waiting at stored.cjs:6.",
    "await redis.get(…) was '5' at stored.cjs:13. It came from the answer to Redis GET at stored.cjs:13.",
  ]);
});

it('follows a value into a worker, and back to its job', async () => {
  const { origins } = await why(at('area'));
  expect(origins.slice(0, 3)).toEqual([step('message', 'worker'), step('computed', 'worker'), step('message', 'job')]);
});

it('takes the run of a line that has thrown, and follows a callback of then', async () => {
  const { title, origins } = await why(at('half'));
  expect(title).toContain('half = 43, expected = 44 (recorded run 2 of 3)');
  expect(origins).toContainEqual(step('computed', 'then'));
  expect((await why(at('half'), '--nth', '3')).title).toContain('expected = 43 (recorded run 3 of 3)');
});

it('finds where a value has first appeared, and goes on from the id of a step', async () => {
  const [first] = (await why('--value', '121')).origins;
  expect(first).toEqual(step('appeared', 'worker'));
  expect(await why(first.id, '--steps', '1')).toMatchObject({ origins: [step('message', 'job')], hasMore: true });
});

it('tells the history of an object, with the requests that have changed it', async () => {
  const { stdout } = await runCliHere(cwd, 'history', trace, at('factor'));
  expect(stdout).toMatch(/rate\.factor = 2, .*\(GET \/2, ServerResponse\), for GET \/2 [\s\S]*rate\.factor = 7, .* for GET \/7 /);
});

it.each([
  [['flows.mjs:8'], 'the nearest recorded line is 9'],
  [['other.mjs:1'], 'expected a recorded file, such as flows.mjs'],
  [['--value', 'nowhere'], 'no recorded value has "nowhere"'],
  [['@99999999'], 'found no value @99999999'],
  [[], 'expected one of FILE:LINE'],
])('refuses the question %j with one error', async (args, text) => {
  expect(await runCliHere(cwd, 'why', trace, ...args)).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining(text) });
});
