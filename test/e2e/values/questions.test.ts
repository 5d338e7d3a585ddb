// `why` and the debugger answer the question that was asked, or say that they can't.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { reportWhyInRun } from '../../../src/cli/check/whyInRun.ts';
import { reportWhy } from '../../../src/cli/check/whyReport.ts';
import { loadTrace, replayRun } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { countRecords } from '../../../src/model/stored/recordedRun.ts';
import { DebugClient, openSource } from '../support/debugClient.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const program = String.raw`import 'mapped';
for (const fruit of ['fig', 'lime', 'plum', 'lime'])
  String(fruit);
const owner = "D'Arcy", folder = 'D:\\logs', lines = 'first\nsecond';
let count = 1; count = 2; count = 3;
const page = { html: 'x '.repeat(2000) };
new Function('page', 'page.html = page.html.slice(0, 7) + "-" + page.html.slice(8)')(page);
String(page.html);
const wide = Object.fromEntries(Array.from({ length: 205 }, (_, at) => [at, at]));
for (let at = 1; at < 205; at++) delete wide[at];
String(wide);
const __vite_ssr_import__ = () => ({ default: () => 1 }), __vite_ssr_import_0__ = __vite_ssr_import__('/node_modules/queue/index.js');
__vite_ssr_import_0__.default();
const label = (size) => 'odd size ' + size;
function check(size) { if (size === 1500) console.log('large size', size); }
for (let size = 0; size < 1600; size++) if (size === 1200) console.log(label(size));
Array.from({ length: 1600 }, (_, size) => size).forEach(check);`;
const map = { version: 3, sources: ['src/index.ts'], names: [], mappings: 'AAAA' };

let [cwd, path, trace] = [];
const why = (request) => reportWhy(trace, request);

beforeAll(async () => {
  cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/mapped'), { recursive: true });
  const comment = `//# sourceMappingURL=data:application/json;base64,${btoa(JSON.stringify(map))}`;
  writeFileSync(join(cwd, 'node_modules/mapped/index.js'), `const version = 'v17';\n${comment}`);
  writeFileSync(join(cwd, 'main.mjs'), program);
  path = (await record(['--variables', '--include', join(cwd, 'node_modules/mapped'), 'main.mjs'], { cwd, node: process.execPath })).trace;
  trace = loadTrace(path).trace;
});

it('says that the pass which has printed has no records, and explains no other pass', () => {
  expect(why({ output: 'odd size' })).toMatchObject({ title: expect.stringContaining('of main.mjs:16 was not recorded'), origins: [] });
});

it('starts at the caller of a call that has printed without records', () => {
  expect(why({ output: 'large size' }).title).toMatch(/^main.mjs:17.*That line called code that ran too often/);
});

it('counts only the runs with the value', () => {
  expect(why({ target: 'main.mjs:3', value: 'lime', nth: 2 }).title).toContain('(recorded run 4 of 4)');
  expect(() => why({ target: 'main.mjs:3', value: 'lime', nth: 3 })).toThrow('fewer than 3 recorded runs with the value "lime"');
});

it.each(["D'Arcy", 'D:\\logs', 'second'])('finds the text %s, although its preview has an escape', (value) => {
  expect(why({ value }).origins[0].place.line).toBe(4);
});

it('notices a change of one character in a long text', () => {
  expect(why({ target: 'main.mjs:8' }).origins[0].kind).toBe('outside');
});

it('shows the keys of an object that was large and has shrunk', () => {
  expect(valueLogOf(trace).recorded.previews).toContain('{ 0: 0 }');
});

it('names an import of Vite after its module', () => {
  const names = valueLogOf(trace).recorded.spots.map(({ name }) => name);
  expect(names).toContain("import('queue').default()");
  expect(names.join()).not.toContain('__vite');
});

it('names the file of a package whose sources are not installed', () => {
  expect(why({ value: 'v17' }).origins[0].place.file).toMatch(/index\.js$/);
});

it.each([`owner === "D'Arcy"`, String.raw`folder === 'D:\\logs'`, 'lines.length === 12'])('stops if %s', async (condition) => {
  const client = await new DebugClient(cwd).start(await openSource(path));
  await client.move('reverseContinue');
  await client.breakAt('main.mjs', 5, condition);
  expect(await client.move('continue')).toEqual(['top-level code:5']);
});

it('stops at the column of an inline breakpoint, for a client that counts from 0 and sends URIs', async () => {
  const client = await new DebugClient(cwd).start(await openSource(path));
  const source = { path: pathToFileURL(join(cwd, 'main.mjs')).href };
  await client.request('initialize', { linesStartAt1: false, columnsStartAt1: false, pathFormat: 'uri' });
  await client.move('reverseContinue');
  const { breakpoints } = await client.request('setBreakpoints', { source, breakpoints: [{ line: 4, column: 28 }] });
  expect(breakpoints).toEqual([{ verified: true, line: 4, column: 26 }]);
  await client.move('continue');
  expect((await client.request('stackTrace')).stackFrames[0]).toMatchObject({ line: 4, column: 26, source });
  expect(await client.show('count')).toBe('2');
});

it('loads the part of a long run that has the symptom, and keeps that part for its ids', async () => {
  const folder = makeFolder();
  const main = `import { once } from 'node:events'; import { Worker, workerData as job } from 'node:worker_threads';
    if (job === null) for (const job of [1, 2, 3]) await once(new Worker(import.meta.filename, { workerData: job }), 'exit');
    else for (let at = 0; at < 900; at++) String(at, at, at, at, at, at);
    job === 1 && console.log('failed', job);`;
  writeFileSync(join(folder, 'main.mjs'), main);
  const { trace: long } = await record(['--variables', 'main.mjs'], { cwd: folder, node: process.execPath });
  const run = readRecordedRun(long);
  const load = (part) => replayRun(long, part);
  const ask = (request) => reportWhyInRun(run, request, countRecords(run) * 0.8, load, () => {}).report;
  const [{ id, value }] = ask({ output: 'failed' }).values;
  expect([id, value]).toEqual([expect.stringMatching(/^@\d+\.\d$/), '1']);
  expect(ask({ target: id }).values[0].value).toBe('1');
  expect(ask({ target: 'main.mjs:4' }).values[0].value).toBe('1');
});
