// `--deep` says what a plain run says, at the same lines of the user, and adds the line in the package.

import { realpathSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findLeft } from '../../../src/analysis/left/findLeft.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import { translateText } from '../../../src/text/translate.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';
import { check, writeFiles } from './project.ts';

const kit = `const fs = require('node:fs');
  exports.hang = async () => { await new Promise(() => {}); };
  exports.start = () => { setTimeout(() => {}, 600_000); };
  exports.slow = async (ms) => { await new Promise((wake) => setTimeout(wake, ms)); };
  exports.fail = async () => { await new Promise((_, reject) => setTimeout(() => reject(new Error('no')))); };
  exports.watch = () => { const probe = fs.watch('.'); probe.close(); setImmediate(later); };
  function later() { fs.watch('.'); }
  exports.listen = (signal) => signal.addEventListener('abort', () => {});
  exports.save = (text) => fs.promises.writeFile('a.txt', text);
  async function untilAbort() { return new Promise(() => {}); }
  exports.race = async (job) => { await Promise.race([job(), untilAbort()]); };
  exports.lock = async (job) => { await null; await job(); };
  exports.share = (worker) => worker.postMessage(new Int32Array(new SharedArrayBuffer(8)));`;

/** `body` starts in line 2. */
async function run(body: string, ...options: string[]) {
  const app = `const kit = require('kit'); main(); async function main() {\n${body}\n}`;
  const cwd = writeFiles(realpathSync(makeFolder()), {
    'node_modules/kit/index.js': kit,
    'app.cjs': app,
    'worker.cjs': `const { parentPort } = require('node:worker_threads');
      parentPort.on('message', async () => { await new Promise(() => setImmediate(() => process.exit())); });`,
  });
  const path = (await record([...options, 'app.cjs'], { node: process.execPath, cwd })).trace;
  const { trace } = loadTrace(path);
  const entries = [...collectFindings(trace), ...findLeft(trace)].map((each) => ({
    what: `${'rule' in each ? each.rule : each.kind} ${each.location && shortLocation(each.location)}`,
    text: translateText(each.message),
    related: each.related.map(({ location }) => shortLocation(location)),
  }));
  return { path, entries };
}

const stop = `\nsetImmediate(() => setTimeout(() => process.kill(process.pid, 'SIGINT'), 1500).unref());`;

it.each([
  ['a hang', 'await kit.hang();', 'never-settled', /package kit/, 2],
  ['an open timer', `kit.start();${stop}`, 'keeps-process-open', /package kit.*a timer of 10 min/, 3],
  ['an open watcher', `kit.watch();${stop}`, 'keeps-process-open', /watcher of the package kit/, 7],
  ['a slow wait', 'await kit.slow(1500 + 3000 * process.uptime());', 'slow-await', /package kit.*a timer of .* fired/, 4],
  [
    'a rejection',
    'async function get() { await kit.fail(); }\nawait null;\nawait Promise.all([get()]);',
    'unhandled-rejection',
    /in get/,
    5,
  ],
  ['listeners', 'globalThis.a = new AbortController(); for (let i = 0; i < 20; i++) kit.listen(a.signal);', 'listeners', /by kit/, 8],
  ['writes', `await Promise.all([kit.save('a'), kit.save('b')]);`, 'overlapping-writes', /a.txt/, 9],
])('keeps what a plain run says about %s', async (_, body, kind, text, line) => {
  const [plain, deep] = await Promise.all([run(body), run(body, '--deep')]);
  const expected = { what: `${kind} app.cjs:2`, text: expect.stringMatching(text) };
  expect(plain.entries).toContainEqual(expect.objectContaining(expected));
  expect(deep.entries).toContainEqual({ ...expected, related: expect.arrayContaining([`kit/index.js:${line}`]) });
});

it('finds no fault with the races, locks and shared memory of a package', async () => {
  const body = `const { setTimeout: sleep } = require('node:timers/promises');
    await kit.race(() => sleep(20));
    await kit.race(() => sleep(20));
    await kit.lock(async () => { await sleep(1); });
    kit.share(new (require('node:worker_threads').Worker)('./worker.cjs'));
    process.exitCode = 1;`;
  const { entries, path } = await run(body, '--deep');
  expect(entries.filter(({ what }) => /^(?:continues-after-timeout|dropped-promise|wait) /.test(what))).toEqual([]);
  expect(check(path).missing).not.toContainEqual(expect.stringContaining('Data races'));
});
