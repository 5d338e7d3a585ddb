// `why` follows values to their origins, through other calls, awaits, workers and servers.

import { beforeAll, expect, it } from 'vitest';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { programFiles, storedCwd, storedRun } from '../../support/storedRuns.ts';
import { askWhy, at, firstSteps, flowsFolder, laterSteps, lineOf, step } from '../../support/valueFlows.ts';

let trace = '';
const why = (...args) => askWhy(trace, ...args);

beforeAll(async () => {
  trace = await storedRun({ files: programFiles('values', 'flows.mjs'), args: ['--variables', 'flows.mjs'] });
});

it('puts the write of another request first, from the line of the client that has printed @variant', async () => {
  const { origins } = await why(at('sum'));
  expect(origins[0].message).toBe(
    `Overwritten by another call: rate.factor was 7 at ${at('answer')}. First GET /2 ran rate.factor = 2 at ${at('factor')}, but then GET /7 ran rate.factor = 7 at ${at('factor')}. This order may be intentional.`,
  );
  expect(origins[0].related.map(({ place }) => place.line)).toEqual(['factor', 'wait', 'answer'].map(lineOf));
  expect(origins).toContainEqual(step('message', 'answer'));
  expect((await why('--output', 'wrong sum')).origins).toEqual(origins);
});

it.each(firstSteps)('first tells %s', async (_, name, first, text) => {
  const { origins } = await why(at(name));
  expect(origins[0]).toEqual(first);
  expect(origins[0].message).toContain(text);
});

it.each(laterSteps)('finds %s', async (_, name, expected) => {
  expect((await why(at(name))).origins).toContainEqual(expected);
});

it('ends at the command of a database, and tells the write that came after it', async () => {
  const stored = await storedRun({
    files: { ...programFiles('values', 'stored.cjs'), 'node_modules/redis/index.js': programFiles('services', 'redis.cjs')['redis.cjs'] },
    args: ['--variables', 'stored.cjs'],
    prepare: async () => ({ REDIS_PORT: String(await startFakeRedis()) }),
  });
  const { origins } = await askWhy(stored, '--output', 'stock');
  expect(origins.slice(0, 2).map(({ message }) => message)).toEqual([
    "An early read, probably: redis.get('stock') was sent at stored.cjs:13. The value was read too early: only afterwards, save(4) ran redis.set('stock', 4) at stored.cjs:7. It was still waiting at stored.cjs:6. This order may be intentional.",
    "await redis.get(…) was '5' at stored.cjs:13. It came from the response to Redis GET at stored.cjs:13.",
  ]);
});

it('follows a value into a worker, and back to its job', async () => {
  const { origins } = await why(at('area'));
  expect(origins.slice(0, 3)).toEqual([step('message', 'worker'), step('computed', 'worker'), step('message', 'job')]);
});

it('takes the run of a line that has thrown, and follows a callback of then @variant', async () => {
  const { title, origins } = await why(at('half'));
  expect(title).toContain('half = 43, expected = 44 (recorded run 2 of 3)');
  expect(origins).toContainEqual(step('computed', 'then'));
  expect((await why(at('half'), '--nth', '3')).title).toContain('expected = 43 (recorded run 3 of 3)');
});

it('finds where a value has first appeared, and goes on from the id of a step @variant', async () => {
  const [first] = (await why('--match', '121')).origins;
  expect(first).toEqual(step('appeared', 'worker'));
  expect(await why(first.id, '--steps', '1')).toMatchObject({ origins: [step('message', 'job')], hasMore: true });
});

it('tells the history of an object, with the requests that have changed it @variant', async () => {
  const { stdout } = await runCliHere(flowsFolder, 'history', trace, at('factor'));
  expect(stdout).toMatch(/rate\.factor = 2, .*\(GET \/2, ServerResponse\), for GET \/2 [\s\S]*rate\.factor = 7, .* for GET \/7 /);
});

it.each([
  [['flows.mjs:8'], 'the nearest recorded line is 9'],
  [['other.mjs:1'], `expected a recorded file, such as ${storedCwd}/flows.mjs`],
  [['--match', 'nowhere'], 'no recorded value has "nowhere"'],
  [['@99999999'], 'found no value @99999999'],
  [[], 'expected one of FILE:LINE'],
])('refuses the question %j with one error', async (args, text) => {
  expect(await runCliHere(flowsFolder, 'why', trace, ...args)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(text),
  });
});
