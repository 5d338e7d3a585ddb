// Seeded programs with locks, queues, polling, joins, files, clocks and planted leaks, and their outcomes in all orders without any reduction.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createRandom } from '../../src/model/schedule/random.ts';
import type { ExplorationReport } from '../../src/model/schedule/report.ts';

const plainOrder = join(import.meta.dirname, '../programs/explore/plainOrder.cjs');

/** A number that tasks share: an expression that reads it, and a statement that sets it to `$`. */
const variables = [
  ['x', 'x = $'],
  ['x', 'x = $'],
  ['state.y', 'state.y = $'],
  ['counter.get()', 'counter.set($)'],
];
const files = [
  ["Number(fs.existsSync('a') && fs.readFileSync('a', 'utf8'))", "fs.writeFileSync('a', String($))"],
  ["fs.readdirSync('.').filter((name) => name.length === 1).length", "fs.writeFileSync('b', String($))"],
];
/** These outlive a run in its process. */
const leaks = [
  ['(globalThis.leak ?? 0)', 'globalThis.leak = $'],
  ['Number(process.env.LEAK ?? 0)', 'process.env.LEAK = $'],
  ['([].leak ?? 0)', 'Array.prototype.leak = $'],
  ['(fs.leak ?? 0)', 'fs.leak = $'],
  ["process.listenerCount('leak')", "process.on('leak', () => $)"],
  ['(events.defaultMaxListeners - 10)', 'events.defaultMaxListeners = 10 + $'],
];

/** `$` is a reading. These uses decide nothing. */
const idleTimes = [
  'state.at = $;',
  'times.push({ id: x, at: $ });',
  'elapsed += $ - start;',
  'void copy(stamp({ at: $ }));',
  'await sleep(Math.min(1, $));',
];
/** Each of these decides by a time of its own, or by one that another step may have stored. */
const decidingTimes = [
  'if ($ % 2) x++;',
  'seen.push(state.at > start);',
  'seen.push(times.some(({ at }) => at % 2));',
  'seen.push(Object.values(state).join().length);',
  'if (elapsed > 1) x++;',
  'seen.push(copy(stamp({})).stampedAt % 2);',
  'seen.push(times.toSorted((a, b) => b.at - a.at).at(0)?.id);',
];
const readings = ['Date.now()', 'new Date().getTime()', 'Math.round(performance.now())'];
const clockDeclarations = `const start = Date.now();
let elapsed = 0;
const times = [];
const stamp = (record) => { record.stampedAt = Date.now(); return record; };
const copy = (record) => ({ ...record });`;

const declarations = `let x = 0;
const state = { y: 0, isBusy: false };
const sleep = (ms = 1) => new Promise((resolve) => setTimeout(resolve, ms));
const code = (error) => error.code;
const createLock = () => {
  const waiting = [];
  let isHeld = false;
  return {
    async take() { if (isHeld) await new Promise((resolve) => waiting.push(resolve)); isHeld = true; },
    give() { const next = waiting.shift(); if (next) next(); else isHeld = false; },
  };
};
const locks = [createLock(), createLock()];
const items = [];
const takers = [];
const put = (item) => { if (takers.length > 0) takers.shift()(item); else items.push(item); };
const take = () => (items.length > 0 ? items.shift() : new Promise((resolve) => takers.push(resolve)));`;

export interface OrderProgram {
  readonly name: string;
  readonly source: string;
  readonly readsClock: boolean;
  /** Whether it has a statement that can decide by a time. Such a statement need not run. */
  readonly mayDependOnClock: boolean;
}

export function generateProgram(seed: number, mayReadClock = false): OrderProgram {
  const random = createRandom(`orders ${seed}`);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)];
  const theme = pick(['variables', 'locks', 'queue', 'polling', 'polling', 'files', 'folders', 'leaks']);
  const further = { files, leaks: [pick(leaks)] }[theme] ?? variables;
  const stores = [pick(variables), pick(further), pick(further)];
  let pollMs = 100;
  // With numbers of their own, so that a seed keeps the rest of its program.
  const randomOfClock = createRandom(`clocks ${seed}`);
  const pickOfClock = <Item>(items: readonly Item[]): Item => items[Math.floor(randomOfClock() * items.length)];
  const usesOfTimes = mayReadClock ? pickOfClock([[], idleTimes, [...idleTimes, ...decidingTimes]]) : [];
  let mayDependOnClock = false;
  const useOfTime = (): string => {
    if (usesOfTimes.length === 0) return '';
    const use = pickOfClock(usesOfTimes);
    mayDependOnClock ||= decidingTimes.includes(use);
    return use.replace('$', pickOfClock(readings));
  };

  const read = (): string => pick(stores)[0];
  const write = (): string => `${pick(stores)[1].replace('$', pick(['1', '2', `(${read()} + 1)`]))};`;
  const statement = (): string =>
    pick([
      `seen.push(${read()});`,
      `seen.push(${read()});`,
      write(),
      write(),
      `if (${read()} === 0) ${write()}`,
      '',
      pick([
        `void Promise.resolve().then(() => 0).then(() => 0).then(() => { ${write()} });`,
        `if (${read()} === 1) throw new Error('saw ' + ${read()});`,
        `if (${read()} === 2) process.exit(3);`,
        `console.log(${read()});`,
      ]),
    ]);
  const folder = (): string => pick(["'c'", "'c'", "'c/d'", "'e'"]);
  const waits: Readonly<Record<string, () => readonly string[]>> = {
    locks: () =>
      [0, 1].map(
        (at) =>
          `await locks[${at}].take(); await sleep(); ${pick([statement(), `await locks[${1 - at}].take(); locks[${1 - at}].give();`])} locks[${at}].give();`,
      ),
    queue: () => [`await sleep(); put(${read()} + ${pick([1, 2])});`, 'await sleep(); seen.push(await take());'],
    polling: () => [
      `while (${read()} === 0) await sleep(${pollMs++});`,
      `while (${read()} === 0 && ${read()} === 0) await sleep(${pollMs++});`,
      `while (state.isBusy) await sleep(${pollMs++}); state.isBusy = true; await sleep(); ${statement()} state.isBusy = false;`,
    ],
    folders: () =>
      [`mkdir(${folder()})`, `mkdir(${folder()})`, `rmdir(${folder()})`, `readdir(${folder()})`, "rename('c', 'e')"].map(
        (call) => `seen.push(await fs.promises.${call}.catch(code));`,
      ),
  };
  const step = (): string => `${pick(['await sleep();', ...(waits[theme]?.() ?? [])])} ${statement()} ${useOfTime()}`;

  const sizes =
    theme === 'folders'
      ? pick([
          [1, 1],
          [1, 2],
          [1, 1, 1],
        ])
      : pick([
          [1, 1, 1],
          [2, 2],
          [1, 1, 2],
          [1, 1, 1, 1],
          [1, 2],
        ]);
  const tasks = sizes.map((size) => `(async (seen) => { ${Array.from({ length: size }, step).join(' ')} return seen; })([])`);
  const joined = tasks.splice(0, pick([2, 2, tasks.length]));
  const readsClock = usesOfTimes.length > 0;
  const body = `${declarations}
${readsClock ? clockDeclarations : ''}
async function main(seen) {
  seen.push(await Promise.${pick(['all', 'all', 'allSettled'])}([\n${joined.join(',\n')}]));
  ${pick([statement(), statement(), `await sleep(); ${statement()}`])}
  return seen;
}
const report = (seen) => console.log(JSON.stringify([seen, ${stores.map(([value]) => value)}]));
${pick(['Promise.all', 'Promise.all', 'Promise.race'])}([main([]),\n${tasks.join(',\n')}]).then(report);
if (typeof startOrder === 'function') startOrder();`;

  const modules = ['fs', 'events', 'counter'];
  const clock = { readsClock, mayDependOnClock };
  if (random() < 0.5)
    return { ...clock, name: 'main.cjs', source: `${modules.map((name) => `const ${name} = require('${name}');`).join('\n')}\n${body}` };
  return { ...clock, name: 'main.mjs', source: `${modules.map((name) => `import ${name} from '${name}';`).join('\n')}\n${body}` };
}

/** `folder` must be empty. */
export function writeProgram(folder: string, { name, source }: OrderProgram): void {
  const counter = 'let n = 0;\nmodule.exports = { get: () => n, set(m) { n = m; } };';
  for (const [path, text] of Object.entries({ [name]: source, 'node_modules/counter/index.js': counter })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/**
 * Starts one process for each order. Returns null if there are more than `maxOrders`.
 * @param tickMs - how far the clocks advance at each reading
 */
export function findPlainOutcomes(folder: string, { name }: OrderProgram, maxOrders: number, tickMs = 0): readonly string[] | null {
  const outcomes = new Set<string>();
  const open: number[][] = [[]];
  for (let count = 0; open.length > 0; count++) {
    if (count + open.length > maxOrders) return null;
    const order = open.pop()!;
    const env = { ...process.env, ORDER: JSON.stringify(order), TICK_MS: String(tickMs) };
    const { stdout, stderr, status } = spawnSync(process.execPath, ['-r', plainOrder, name], { cwd: folder, env, encoding: 'utf8' });
    for (const entry of readdirSync(folder)) if (entry.length === 1) rmSync(join(folder, entry), { recursive: true });
    const { options, isLivelock } = JSON.parse(/^\{"options".*\}/m.exec(stderr)![0]) as { options: number[]; isLivelock: boolean };
    if (count === 0 && options.reduce((product, each) => product * each, 1) > maxOrders) return null;
    const failure = /^Error: .*/m.exec(stderr)?.[0] ?? `Exit code ${status}`;
    const ending = status === 0 ? 'ends' : failure;
    outcomes.add(`${stdout.trim()}: ${isLivelock ? 'livelock' : ending}`);
    const taken = options.map((_, at) => order[at] ?? 0);
    for (let at = order.length; at < options.length; at++)
      for (let other = 1; other < options[at]; other++) open.push([...taken.slice(0, at), other]);
  }
  return [...outcomes].sort();
}

/** In the words of {@link findPlainOutcomes}, which can't tell a deadlock from any other end. */
export function outcomesIn({ outcomes }: ExplorationReport): readonly string[] {
  const described = outcomes!.map(({ output, ending, error }) => {
    const failure = /(?:Error: |Exit code ).*/.exec(error ?? '')?.[0];
    return `${output.join('\n')}: ${ending === 'livelock' ? ending : (failure ?? 'ends')}`;
  });
  return [...new Set(described)].sort();
}
