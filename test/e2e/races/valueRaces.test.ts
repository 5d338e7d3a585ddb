// The law of races: with `--variables`, a program whose result is wrong is told, however it is spelled, and a correct one gets no warning.

import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findingsWithoutInputs } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { createRandom } from '../../../src/model/schedule/random.ts';
import { translateText } from '../../../src/text/translate.ts';
import { generateRacePrograms } from '../../support/racePrograms.ts';
import { byEffort } from '../../support/thorough.ts';
import { lazily } from '../support/inTurn.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

const random = createRandom(String(fc.readConfigureGlobal().seed));
const generated = Array.from({ length: byEffort(40, 200) }, () => generateRacePrograms(random))
  .flat()
  .map((program, number) => ({ ...program, title: `${number}-${program.title}` }));

/** The state is in another file, where the probes of a plain run don't follow. */
const cell = `
  const cell = { value: undefined };
  export const look = () => cell.value;
  export const place = (value) => { cell.value = value; };
  export const wait = () => new Promise((wake) => setImmediate(wake));`;

/** Only the first job takes part, with a third one that it starts. Its own write is the last. */
const startsItself = (start, meanwhile) =>
  `if (n === 2) return; if (n === 0) { await wait(); return place(5); } ${start} const old = look(); ${meanwhile} place(old + 1);`;

/** The first value, the body of two overlapping calls, and the finding. */
const examples = [
  [
    'a check of a text',
    "'free'",
    "if (look() === 'taken') return; await wait(); place('taken');",
    'warning: Several concurrent calls passed',
  ],
  [
    'a check of a length',
    '[]',
    'const all = look(); if (all.length < 1) { await wait(); all.push(n); }',
    'error: Several concurrent calls passed',
  ],
  ['a copied list', '[]', 'const old = look(); await wait(); place([...old, n]);', 'error: An update'],
  ['a resolved promise', '1', 'const old = await Promise.resolve(look()); await wait(); place(old + n);', 'error: An update'],
  ['an undeclared counter', '0', 'for (k = 0; k < 2; k++) await wait();', 'warning: Several calls share'],
  [
    'a second call that fails',
    '{ until: 0 }',
    "const box = look(); if (box.until < 5) { await wait(); if (n === 2) throw new Error('used'); box.until = 9; }",
    'information: Several concurrent calls passed',
  ],
  ['a call that it has started', '1', startsItself('job(0);', 'await wait(); await wait();'), 'error: An update'],
  [
    'a started call that it awaits before its write',
    '1',
    startsItself('const started = job(0);', 'await Promise.all([started]);'),
    undefined,
  ],
  ['a call that it has awaited', '1', startsItself('await job(0);', 'await wait();'), undefined],
  [
    'the result of its own call',
    '1',
    'if (n === 0) { const old = look(); await wait(); place(5); return old; } if (n === 1) place((await job(0)) + 1);',
    undefined,
  ],
  ['a check that still holds', '9', 'if (look() > 0) { await wait(); place(look() - 1); }', undefined],
  ['a second check of another limit', '0', 'if (look() < 1) { await wait(); if (look() > 5) return; place(look() + 1); }', undefined],
  ['a flag after work that both calls share', 'false', 'if (look()) return; await (job.work ??= wait()); place(true);', undefined],
  ['a second check', '1', 'if (look() > 0) { await wait(); if (look() < 1) return; place(0); }', undefined],
  ['a test that guards nothing', '0', 'if (look() === 0) n++; await wait(); place(look() + 1);', undefined],
  ['a flag of failure', 'false', "if (look()) return; try { await wait(); JSON.parse(''); } catch { place(true); }", undefined],
  [
    'a flag of success',
    'false',
    'if (look()) return; await wait(); if (n > 0) place(true);',
    'information: Several concurrent calls passed',
  ],
  [
    'a flag of a result',
    'false',
    'if (look()) return; place(await wait().then(() => true));',
    'information: Several concurrent calls passed',
  ],
  [
    'a flag in a callback',
    'false',
    'if (look()) return; await wait().then(() => place(true));',
    'information: Several concurrent calls passed',
  ],
  [
    'an approved sale',
    '1',
    'if (look() < 1) return; await wait(); if (n > 0) place(look() - 1);',
    'error: Several concurrent calls passed',
  ],
  ['a limiter', '0', 'if (look() >= 2) return; place(look() + 1); await wait(); place(look() - 1);', undefined],
  ['a retry', '1', 'for (;;) { const old = look(); await wait(); if (look() === old) return place(old + n); }', undefined],
  ['a maximum', '1', 'const bid = look() + n; await wait(); if (bid > look()) place(bid);', undefined],
  ['a difference', '1', 'const old = look(); await wait(); place(look() + n - old);', undefined],
  ['a plain overwrite', '0', 'String(look()); await wait(); place(n);', undefined],
  ['a restored value', '0', 'const old = look(); await wait(); place(n === 1 ? 5 : old);', undefined],
  [
    'merges of different fields',
    '{ a: 1, b: 1 }',
    'const old = look(); await wait(); const patch = n === 1 ? { a: old.a + 1 } : { b: old.b + 1 }; place({ ...look(), ...patch });',
    undefined,
  ],
];
const written = examples.map(([title, first, body]) => ({
  title,
  files: {
    'cell.mjs': cell,
    'job.cjs': `const { look, place, wait } = require('./cell.mjs');\nmodule.exports = async function job(n) { ${body} };`,
    'main.mjs': `import { place } from './cell.mjs'; place(${first});
      const { default: job } = await import('./job.cjs'); await Promise.allSettled([job(1), job(2)]);`,
  },
}));

const run = lazily(async () => {
  const cwd = makeFolder();
  const programs = [...written, ...generated];
  for (const { title, files } of programs) {
    mkdirSync(join(cwd, title));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, title, name), text);
  }
  const lines = programs.map(({ title }) => `if ((await import('./${title}/main.mjs')).isRight === false) console.log('${title}');`);
  writeFileSync(join(cwd, 'all.mjs'), lines.join('\n'));
  const { stdout, stderr, trace } = await record(['--variables', 'all.mjs'], { node: process.execPath, cwd });
  expect(stderr).toBe('');
  const races = findingsWithoutInputs(loadTrace(trace).trace).filter(({ rule }) => rule === 'read-await-write');
  return { cwd, trace, wrong: stdout.trim().split('\n'), told: Map.groupBy(races, ({ location }) => basename(dirname(location.file))) };
});

it('tells exactly the generated programs whose result is wrong, each once', async () => {
  const { wrong, told } = await run();
  expect(wrong).toHaveLength(generated.length / 2);
  expect(generated.flatMap(({ title }) => told.get(title)?.map(() => title) ?? [])).toEqual(wrong);
});

it.each(examples)('judges %s', async (title, _first, _body, expected) => {
  const findings = (await run()).told.get(title) ?? [];
  const texts = findings.map(({ severity, message }) => `${severity}: ${translateText(message)}`);
  expect(texts).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)]);
});

it.each([
  ['two calls', 'await Promise.all([buy(3), buy(7)]);', /^ +buy\(3\) +buy\(7\)$/m, 'buy(7)'],
  ['a call and its starter', 'const first = buy(3); await save((await load()) - 7); await first;', /^ +main +buy\(3\)$/m, 'main()'],
])('why names %s and not their async helpers, and gives each one lane', async (_title, body, head, writer) => {
  const cwd = makeFolder();
  const program = `let stock = 50;
    const load = async () => { await null; return stock; };
    const save = async (left) => { await null; stock = left; };
    async function buy(count) { await save((await load()) - count); }
    async function main() { ${body} console.log('left', stock); }
    main();`;
  writeFileSync(join(cwd, 'main.mjs'), program);
  const { trace } = await record(['--variables', 'main.mjs'], { node: process.execPath, cwd });
  const { stdout } = await runCliHere(cwd, 'why', trace, '--output', 'left');
  expect(stdout).toContain(`and ${writer} ran stock = 43 at main.mjs:3, computed from the old value.`);
  expect(stdout).toMatch(head);
});

const forWhy = lazily(() =>
  recordSource(
    'main.mjs',
    `const wait = () => new Promise((wake) => setImmediate(wake));
    let unsent = 5;
    async function add() { await wait(); unsent += 2; }
    async function flush(start) { start(); const sent = unsent; await wait(); await wait(); unsent -= sent; }
    await flush(add);
    console.log('started', unsent);
    unsent = 5;
    await Promise.all([flush(() => {}), add()]);
    console.log('beside', unsent);
    let count = 0;
    async function visit() { await wait(); count = 7; count = 0; }
    async function increase() { const old = count; await wait(); await wait(); count = old + 1; }
    await Promise.all([increase(), visit()]);
    console.log('back', count);
    let level = 'info';
    async function silence() { await wait(); level = 'none'; }
    async function restore() { const saved = level; await wait(); await wait(); level = saved; }
    await Promise.all([restore(), silence()]);
    console.log('restored', level);`,
    ['--variables'],
  ),
);

async function answerTo(output: string): Promise<string> {
  const { cwd, trace } = await forWhy();
  return (await runCliHere(cwd, 'why', trace, '--output', output)).stdout.replaceAll(/\s+/g, ' ');
}

it('why sees no lost update in a write that uses the new value too', async () => {
  for (const output of ['started 2', 'beside 2']) {
    const answer = await answerTo(output);
    expect(answer).toContain('unsent = 2');
    expect(answer).not.toContain('A lost update');
  }
});

it('why sees no lost update if the old value was back, and knows that a restore can be intended', async () => {
  const back = await answerTo('back 1');
  expect.soft(back).toContain('count = 1');
  expect.soft(back).not.toContain('A lost update');
  expect(await answerTo('restored info')).toContain('computed from the old value. This order may be intentional.');
});
