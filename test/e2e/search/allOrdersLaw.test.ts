// For generated programs, the reduced search has exactly the outcomes of the full one, and plain runs show no other.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { AllOrders } from '../../../src/explore/orders/allOrders.ts';
import { createRandom } from '../../../src/model/schedule/random.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { seed } from '../../support/seed.ts';
import { byEffort } from '../../support/thorough.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

/** A number that tasks share: its declaration, an expression that reads it, and a statement that sets it to `$`. */
const stores = [
  ['let variable = 0;', 'variable', 'variable = $'],
  ['const cell = (() => { let n = 0; return { get: () => n, set: (m) => { n = m; } }; })();', 'cell.get()', 'cell.set($)'],
  ["const map = new Map([['n', { n: 0 }]]);", "map.get('n').n", "map.get('n').n = $"],
  ['const record = { n: 0 }; const take = ({ n }) => n;', 'take(record)', 'record.n = $'],
  ['const list = [0];', 'list.at(-1)', 'list.push($)'],
  ['const set = new Set([0]);', 'Math.max(...set)', 'set.add($)'],
  ['const words = new Int32Array(1); const bytes = new Uint8Array(words.buffer);', 'bytes[0]', 'words.fill($)'],
  ['const box = new (class { #n = 0; get n() { return this.#n; } set n(m) { this.#n = m; } })();', 'box.n', 'box.n = $'],
  ['const memory = (function* () { let n = 0; for (;;) n = (yield n) ?? n; })(); memory.next();', 'memory.next().value', 'memory.next($)'],
  ["fs.writeFileSync('n', '0');", "Number(fs.readFileSync('n', 'utf8'))", "fs.writeFileSync('n', String($))"],
  ["import { exported, setExported } from './other.mjs';", 'exported', 'setExported($)'],
  ["import shared from 'shared';", 'shared.get()', 'shared.set($)'],
  ['const weak = new WeakMap([[fs, 0]]);', 'weak.get(fs)', 'weak.set(fs, $)'],
];
const pauses = [
  "fs.promises.stat('.')",
  'new Promise((resolve) => setTimeout(resolve, 1))',
  'new Promise((resolve) => setTimeout(resolve, Math.random() * 3))',
  'new Promise((resolve) => setImmediate(resolve))',
];

function generate(number: number): string {
  const random = createRandom(`${seed} ${number}`);
  const pick = (items) => items[Math.floor(random() * items.length)];
  const used = [...new Set([pick(stores), pick(stores), pick(stores)])];
  const statementOf = (task) => {
    const [, read] = pick(used);
    const write = pick(used)[2].replace('$', pick([`${task + 1}`, `${read} + 1`]));
    return pick([`seen.push(${read});`, `${write};`, `${write};`, `if (${read} === 0) ${write};`]);
  };
  const tasks = pick([
    [1, 1, 1],
    [2, 2],
    [1, 1, 2],
  ]).map((steps, task) => {
    const body = Array.from({ length: steps }, () => `await ${pick([...pauses.slice(0, 3), ...pauses])}; ${statementOf(task)}`);
    return `async (seen) => { ${body.join(' ')} return seen; }`;
  });
  return `import fs from 'node:fs';
${used.map(([declaration]) => declaration).join('\n')}
const seen = await Promise.all([${tasks.join(',\n')}].map((task) => task([])));
console.log(JSON.stringify([seen, ${used.map(([, read]) => read)}]));`;
}

function writeProject(main: string): string {
  const cwd = makeFolder();
  const files = {
    'main.mjs': main,
    'other.mjs': 'export let exported = 0;\nexport function setExported(n) { exported = n; }',
    'node_modules/shared/index.js': 'let n = 0;\nmodule.exports = { get: () => n, set(m) { n = m; } };',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  return cwd;
}

/** It branches at every choice but the effect of `stat`, whose result no program looks at. */
async function outputsOfAllOrders(choose, prefix: readonly string[] = []): Promise<readonly string[]> {
  const { choices, output } = await choose({ prefix, avoided: [] });
  const outputs = [output];
  for (const [at, { pending, chosen, footprint }] of choices.entries()) {
    if (at < prefix.length || footprint?.extent === 'files') continue;
    const path = choices.slice(0, at).map((choice) => choice.chosen);
    for (const other of pending.filter((name) => name !== chosen)) outputs.push(...(await outputsOfAllOrders(choose, [...path, other])));
  }
  return outputs;
}

it.each(Array.from({ length: byEffort(2, 60) }, (_, number) => number))(
  'program %i has the same outcomes in both searches',
  async (number) => {
    const main = generate(number);
    const cwd = writeProject(main);
    await withScheduledCommand({ command: [process.execPath, 'main.mjs'], cwd }, async (command) => {
      const choose = (plan) => command.choose(0, plan, command.newTracePath());
      const search = new AllOrders(
        { choose, isOutOfScope: () => false },
        { maxRuns: null, jobs: () => 1, isTimeUp: () => false, onProgress() {} },
      );
      await search.explore();
      const full = new Set(await outputsOfAllOrders(choose));
      const outcomes = search.outcomes.list();
      expect(new Set(outcomes.map(({ run }) => run.output)), main).toEqual(full);
      expect(new Set(outcomes.map(({ ending }) => ending)), main).toEqual(new Set(['passed']));
      expect(search.doubts).toEqual([]);
      for (let count = 0; count < byEffort(2, 5); count++)
        expect(full, main).toContain(execFileSync(process.execPath, ['main.mjs'], { cwd, encoding: 'utf8' }));
    });
  },
);
