// What `explore --all` understands beyond callbacks and variables: clocks, whole files, and SQLite in memory.

import { expect, it } from 'vitest';
import { translateText } from '../../../src/text/translate.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';

const sleep = 'const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));\n';

async function exploreAll(source: string, files: Record<string, string> = {}) {
  const cwd = makeFolder();
  writeFiles(cwd, { 'app.cjs': source, ...files });
  const { stdout } = await launchHere(cwd, ['explore', '--all', '--json', '--no-timeline', '--for=10m', 'app.cjs']);
  const report = JSON.parse(stdout);
  const outcomes = report.outcomes.map(({ output }) => output.join(' | '));
  return { cwd, report, outcomes, doubts: report.doubts.map((doubt) => translateText(doubt)) };
}

it('ignores the clock of node:test', async () => {
  expect((await exploreAll(`${sleep}require('node:test')('a', () => sleep(1));`)).doubts).toEqual([]);
});

it('has one outcome and no doubt for times that are only printed, stored or slept', async () => {
  const { outcomes, doubts } = await exploreAll(`${sleep}const start = Date.now();
const startMs = performance.now();
console.time('all');
const log = (text) => console.log(\`[\${new Date().toISOString().slice(11)}] \${text}\`);
class Job { createdAt = new Date(); constructor(id) { this.id = id; this.at = Date.now(); } }
const orders = new Map();
async function add(id) { await sleep(Math.max(0, start + 5 - Date.now())); orders.set(id, { id, job: new Job(id), at: Date.now() }); }
Promise.all(['a', 'b'].map(add)).then(() => {
  log([...orders.values()].map(({ id }) => id).sort().join());
  console.log(orders.get('a').job.createdAt, JSON.stringify({ at: orders.get('a').at }));
  console.log('took ' + (Date.now() - start) + ' ms,', (performance.now() - startMs).toFixed(3));
  console.timeEnd('all');
});`);
  expect({ outcomes, doubts }).toEqual({ outcomes: ['[…] a,b | … {"at":…} | took … ms, … | all: …ms'], doubts: [] });
});

it('follows times and random numbers in files that require and export', async () => {
  const files = { 'wait.cjs': 'const wait = () => setTimeout(() => {}, Math.random()); module.exports = { wait };' };
  const { outcomes, doubts } = await exploreAll("const { wait } = require('./wait.cjs'); wait(); console.log(Date.now());", files);
  expect({ outcomes, doubts }).toEqual({ outcomes: ['…'], doubts: [] });
});

it('keeps a printed time whose digits are also those of another value', async () => {
  expect((await exploreAll("const now = Date.now(); console.log('job 0 took', now - now);")).outcomes).toEqual(['job 0 took 0']);
});

/** Each line reads the clock once, and decides by it. */
const decisions = [
  'if (Date.now() > 5) n++;',
  '{ const a = Date.now(); const b = a - 1; if (b) n++; }',
  '{ let a = 0; a += performance.now(); n = a < 5; }',
  '{ const isLate = (time) => time > 5; isLate(Date.now()); }',
  '{ const now = () => Date.now(); if (now()) n++; }',
  'for (let t = 0, i = 0; i < 2; i++) { if (t > 5) n++; t = Date.now(); }',
  'if (new Date().getDay()) n++;',
  'if (Date().length > 5) n++;',
  '{ const a = { t1: Date.now() }; if (a.t1 > 5) n++; }',
  '{ const { t2 } = { ...{ t2: Date.now() } }; if (t2 > 5) n++; }',
  '{ const a = structuredClone({ t3: new Date() }); if (a.t3 > 5) n++; }',
  '{ const a = [{ t4: Date.now() }]; if (a.at(0).t4.toFixed().length > 5) n++; }',
  '{ const a = { t5: Date.now() }; n = Object.values(a); }',
  '{ const a = { t6: Date.now() }; n = JSON.stringify(a).length; }',
  '{ const a = [{ t7: Date.now() }]; a.filter((each) => each.t7); }',
  '{ const a = { set t8(time) { if (time > 5) n++; } }; a.t8 = Date.now(); }',
  '{ const a = { toJSON: () => ({ t9: Date.now() }) }; n = JSON.stringify(a); }',
  'Promise.resolve({ t10: Date.now() }).then(JSON.stringify);',
  'n = [Date.now()].includes(5);',
  'new Set().add(Date.now());',
  'n = Array.from({ length: Date.now() % 2 });',
  'process.exitCode = Date.now() * 0;',
  '{ const { t11: { length } } = { t11: String(Date.now()) }; if (length > 5) n++; }',
];

it.each([0, 8, 16])('names each reading of a clock that decides, from case %d on', async (first) => {
  const lines = decisions.slice(first, first + 8);
  const { doubts } = await exploreAll(`let n = 0; ${lines.join('\n')}`);
  const places = lines.map((_, at) => `app.cjs:${at + 1}`).join(', ');
  expect(doubts).toEqual([`The program reads a clock whose value may decide what it does, and other times were not tried: ${places}.`]);
});

it.each([
  ['a function reads it unseen', 'function isLate() { return arguments[0] > 5; } isLate(Date.now());'],
  ['code that is not understood can read it', 'const a = {}; const view = new Proxy(a, {}); a.at = Date.now(); JSON.stringify(view);'],
  ['no code of the program calls the clock', 'Promise.resolve().then(Date.now);'],
  ['a spy of node:test reads it', "require('node:test').mock.method(Date, 'now'); Date.now() > 5;"],
  ['a private setter gets it', 'class A { set #at(time) { time > 5; } touch() { this.#at = Date.now(); } } new A().touch();'],
  ['the program captures its output', 'process.stdout.write = () => true; console.log(Date.now());'],
  ['it is that of an event', "new Event('a').timeStamp > 5;"],
  ['it is that of a file', "const fs = require('node:fs'); fs.statSync(__filename).mtimeMs > 5;"],
  ['a pattern takes that of a file', "const fs = require('node:fs'); const { mtime } = fs.statSync(__filename);"],
  ['a nested pattern takes that of a file', "const [{ mtimeMs: time }] = [require('node:fs').statSync(__filename)];"],
  ['a computed key takes that of a file', "const key = 'mtime'; const time = require('node:fs').statSync(__filename)[key];"],
  ['a replaced console gets that of a stopwatch', "console.log = () => {}; console.time('a'); console.timeEnd('a');"],
  ['another file imports it', "const { start } = require('./start.mjs'); start > 5;"],
  ['another file requires it', "const { start } = require('./start.cjs'); start > 5;"],
])('doubts a time if %s', async (_, source) => {
  const files = { 'start.mjs': 'export const start = Date.now();', 'start.cjs': 'const start = Date.now(); module.exports = { start };' };
  const { doubts } = await exploreAll(source, files);
  expect(doubts).toEqual([expect.stringContaining('reads a clock')]);
});

it('names the package that decides by a clock, also in a callback of its own', async () => {
  const files = { 'node_modules/cache/index.js': 'exports.start = () => setTimeout(() => Date.now() > 5);' };
  const { doubts } = await exploreAll("require('cache').start();", files);
  expect(doubts).toEqual([expect.stringMatching(/not tried: cache \(index.js:1\)\.$/)]);
});

it.each([
  ['promises', "fs.promises.writeFile('a', 'new'); fs.promises.readFile('a', 'utf8').then(console.log);"],
  ['callbacks', "fs.writeFile('a', '6e6577', 'hex', () => {}); fs.readFile('a', 'utf8', (_, text) => console.log(text));"],
])('reads a file at each moment of its replacement with %s, and replays that', async (_, source) => {
  const { cwd, report, outcomes, doubts } = await exploreAll(`const fs = require('fs'); fs.writeFileSync('a', '1'); ${source}`);
  expect({ outcomes, doubts }).toEqual({ outcomes: ['', '1', 'n', 'new'], doubts: [] });
  const { stdout, stderr } = await launchHere(cwd, ['replay', report.outcomes[2].schedule]);
  expect([stdout, stderr]).toEqual(['n\n', expect.stringContaining('in the same order')]);
});

const database = `const { DatabaseSync } = require('node:sqlite'); const db = new DatabaseSync(':memory:');
db.exec('create table t(n); insert into t values (0)');`;

it.each([
  ['a lost update', "const { n } = read.get(); await sleep(1); db.prepare('update t set n = ?').run(n + 1);", ['1', '2'], 6],
  ['its correct twin', "await sleep(1); db.exec('update t set n = n + 1');", ['2'], 2],
])('tries all orders of %s in SQLite', async (_, update, expected, runs) => {
  const { outcomes, doubts, report } = await exploreAll(`${sleep}${database} const read = db.prepare('select n from t');
async function add(ms) { await sleep(ms); ${update} }
Promise.all([add(1), add(30)]).then(() => console.log(read.get().n));`);
  expect({ outcomes, doubts, runs: report.runs }).toEqual({ outcomes: expected, doubts: [], runs });
});

it.each([
  ['a file', "new DatabaseSync('a.db');", 'an SQLite database in a file'],
  ['an attached file', `db.exec("attach 'a.db' as a");`, 'an SQLite database in a file'],
  ['its clock', "db.exec('create table u(at default current_timestamp); insert into u default values');", 'reads a clock'],
  ['chance', "db.exec('create table u(id default (random())); insert into u default values');", 'uses random numbers'],
])('does not claim all orders if SQLite uses %s', async (_, source, doubt) => {
  expect((await exploreAll(`${database} ${source}`)).doubts).toEqual([expect.stringContaining(doubt)]);
});
