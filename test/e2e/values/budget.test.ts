// The budget of `--variables` keeps a race that happens once, long after the budget is used up.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { askWhy } from '../../../src/analysis/origins/askWhy.ts';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** `render` is async, so it is always recorded. `settings` is older than the requests. */
const program = `const settings = new Map();
const choose = (key, language) => settings.set(key, language);
const chosen = (key) => settings.get(key);
const greet = (language) => language;
const render = async (size) => [${'size, '.repeat(600)}];
async function serve(key, language) {
  render(1);
  choose(key, language);
  await null;
  greet(chosen(key));
}
async function serveFrom(id) {
  await serve(id, 'language ' + id);
  if (id < 1199) await serveFrom(id + 1);
  else await Promise.all([serve('twice', 'es'), serve('twice', 'pt')]);
}
await serveFrom(0);`;

it('records each use of a shared place, and all code once two uses come in a new order', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'main.mjs'), program);
  const { trace } = await record(['--variables', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  const callsOf = (name) =>
    Array.from(log.rowsOfSpot(log.recorded.spots.findIndex((spot) => spot.role === 'enter' && spot.name === name)))
      .filter((row) => log.isStep(row))
      .map((row) => log.previewOf(log.parametersOf(log.rows.frame[row])[0]));
  expect([callsOf('choose').length, callsOf('chosen').length]).toEqual([1202, 1202]);
  expect(callsOf('greet')).not.toContain("'language 1199'");
  expect(callsOf('greet').slice(-2)).toEqual(["'pt'", "'pt'"]);
});

/** `hot` waits for `rare`, and returns the same value only by chance. */
const hot = `export const hot = async (size, other) => { await other; return [${'size, '.repeat(600)}][0]; };`;
const hotAsync = `import { hot } from 'hot/index.mjs';
const rare = async (size) => { await null; return size; };
const ask = async (size) => {
  const one = await hot(size, rare(size));
  const all = await Promise.all([hot(size, rare(size))]);
};
for (let at = 0; at < 3000; at++) {
  await hot(1);
  if (at === 0 || at > 2997) await ask(at);
}`;

it('stops recording a hot async function of a package, and says that the origin of its result is unknown', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'main.mjs'), hotAsync);
  mkdirSync(join(cwd, 'node_modules/hot'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/hot/index.mjs'), hot);
  const { trace } = await record(['--deep', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  expect(log.rows.count).toBeLessThan(1e6);
  expect(createCheckReport(log.trace, null).missing.join()).toContain('a race in them can be missing');
  for (const line of [4, 5]) {
    // Now and then, a call is still recorded.
    const origins = [2, 3].flatMap(
      (nth) => askWhy(log, { kind: 'line', file: log.files.find((file) => file.endsWith('main.mjs')), line, nth }).origins,
    );
    expect(JSON.stringify(origins)).toContain('ran too often');
    expect(JSON.stringify(origins)).not.toContain('"line":2,');
  }
});

it("records each call of the user's own hot async function", async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'main.mjs'), `${hot} for (let at = 0; at < 1500; at++) await hot(at);`);
  const { trace } = await record(['--variables', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  expect(log.rowsOfSpot(log.recorded.spots.findIndex(({ role, name }) => role === 'parameter' && name === 'size'))).toHaveLength(1500);
});

it("records a package's hot async function again when a line of the user runs for the first time", async () => {
  const cwd = makeFolder();
  const main = `import { hot } from 'hot/index.mjs';
for (let at = 0; at < 3000; at++) await hot(1);
const ask = async () => await hot('new');
await ask();`;
  writeFileSync(join(cwd, 'main.mjs'), main);
  mkdirSync(join(cwd, 'node_modules/hot'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/hot/index.mjs'), hot);
  const { trace } = await record(['--deep', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  const sizes = log.rowsOfSpot(log.recorded.spots.findIndex(({ role, name }) => role === 'parameter' && name === 'size'));
  expect(sizes.length).toBeLessThan(3000);
  expect(log.previewOf(sizes.at(-1))).toBe("'new'");
});

it('names a lost update whose read follows writes without a record', async () => {
  const cwd = makeFolder();
  const store = `const data = new Map();
export const get = async (key) => data.get(key);
export const set = async (key, value) => { data.set(key, value); return [${'key, '.repeat(600)}]; };`;
  const main = `import { get, set } from 'store/index.mjs';
const deposit = async (amount) => await set('balance', (await get('balance')) + amount);
await set('balance', 100);
for (let at = 0; at < 3000; at++) await set('other', at);
await Promise.all([deposit(10), deposit(20)]);
console.log(await get('balance'));`;
  writeFileSync(join(cwd, 'main.mjs'), main);
  mkdirSync(join(cwd, 'node_modules/store'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/store/index.mjs'), store);
  const { trace } = await record(['--deep', 'main.mjs'], { cwd, node: process.execPath });
  const log = valueLogOf(loadTrace(trace).trace);
  const answer = JSON.stringify(askWhy(log, { kind: 'line', file: log.files.find((file) => file.endsWith('main.mjs')), line: 6 }));
  expect(answer).toContain('has no record of its target');
  expect(answer).toContain('A lost update');
});
