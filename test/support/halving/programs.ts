// Generates programs whose parts can each be halved: timers, children, computing, queues, pools, pipelines and loops in the background.
//
// Each part has a line of its own. With HALVED=<line>, that part takes half as long. The program prints its duration in milliseconds.

import { type Random, randomFrom } from '../fuzz/random.ts';

export interface Part {
  readonly kind: string;
  readonly line: number;
}

export interface HalvingProgram {
  readonly source: string;
  readonly parts: readonly Part[];
}

const prelude = `import { execFile } from 'node:child_process';
import { Readable, Transform, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
const ms = (line, whole) => (process.env.HALVED === String(line) ? whole / 2 : whole);
const spin = (duration) => { for (const end = performance.now() + duration; performance.now() < end; ); };
const range = (count) => Array.from({ length: count }, (_, at) => at + 1);
const startMs = performance.now();
process.on('exit', () => console.log(performance.now() - startMs));`;

/** A piece of work that takes about `ms`. It returns the name of its async function. */
type Work = (writer: Writer, ms: number) => string;

class Writer {
  readonly lines = prelude.split('\n');
  readonly parts: Part[] = [];
  readonly random: Random;
  /** What is left of the parts that the program may get. Each costs further runs. */
  room = 5;

  constructor(seed: number) {
    this.random = randomFrom(seed);
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random(choices.length)]!;
  }

  /** Adds a line in which `$` stands for a new name. @returns that name */
  add(name: string, code: string): string {
    const unique = `${name}${this.lines.length + 1}`;
    this.lines.push(code.replaceAll('$', unique));
    return unique;
  }

  /** As {@link add}, and `MS` stands for the duration of the part. */
  addPart(kind: string, ms: number, code: string): string {
    const line = this.lines.length + 1;
    this.parts.push({ kind, line });
    this.room--;
    return this.add(kind, code.replace('MS', `ms(${line}, ${2 * Math.max(1, Math.round(ms / 2))})`));
  }
}

const timer: Work = (writer, ms) =>
  writer.addPart(
    'timer',
    ms,
    writer.pick(['async function $() { await sleep(MS); }', 'async function $() { await new Promise((done) => setTimeout(done, MS)); }']),
  );
const child: Work = (writer, ms) =>
  writer.addPart('child', ms, "async function $() { await promisify(execFile)('sleep', [String(MS / 1000)]); }");
const compute: Work = (writer, ms) =>
  writer.addPart('compute', ms, 'async function $() { for (const end = performance.now() + MS; performance.now() < end; ); }');
const item: Work = (writer, ms) => writer.pick([timer, timer, compute])(writer, ms);

/** One of the two takes the whole time. */
function twoPaces(writer: Writer, ms: number): readonly [number, number] {
  const shorter = (ms * (20 + writer.random(75))) / 100;
  return writer.random(2) === 0 ? [ms, shorter] : [shorter, ms];
}

const sequence: Work = (writer, ms) => {
  const firstMs = (ms * (20 + writer.random(60))) / 100;
  return writer.add('sequence', `async function $() { await ${work(writer, firstMs)}(); await ${work(writer, ms - firstMs)}(); }`);
};

const parallel: Work = (writer, ms) => {
  const calls = twoPaces(writer, ms).map((each) => `${work(writer, each)}()`);
  return writer.add('parallel', `async function $() { await Promise.all([${calls.join(', ')}]); }`);
};

const pool: Work = (writer, ms) => {
  const [workers, rounds] = [2 + writer.random(2), 2 + writer.random(3)];
  const job = writer.pick([timer, timer, child])(writer, ms / rounds);
  const worker = writer.add('worker', `async function $(jobs) { while (jobs.length > 0) { jobs.pop(); await ${job}(); } }`);
  return writer.add(
    'pool',
    `async function $() { const jobs = range(${workers * rounds}); await Promise.all(range(${workers}).map(() => ${worker}(jobs))); }`,
  );
};

const queue: Work = (writer, ms) => {
  const count = 3 + writer.random(3);
  const [makeMs, useMs] = twoPaces(writer, ms / (count + 1));
  const [make, use] = [timer(writer, makeMs), item(writer, useMs)];
  const idle = writer.pick(['await new Promise((wake) => { queue.wake = wake; })', 'await sleep(2)']);
  const produce = writer.add(
    'produce',
    `async function $(queue) { for (const job of range(${count})) { await ${make}(); queue.jobs.push(job); queue.wake?.(); } queue.isClosed = true; }`,
  );
  const loop = writer.pick([
    `while (!queue.isClosed || queue.jobs.length > 0) { if (queue.jobs.shift()) await ${use}(); else ${idle}; }`,
    `for (;;) { const job = queue.jobs.shift(); if (job) { await ${use}(); continue; } if (queue.isClosed) break; ${idle}; }`,
  ]);
  const consume = writer.add('consume', `async function $(queue) { ${loop} }`);
  return writer.add(
    'queue',
    `async function $() { const queue = { jobs: [] }; await Promise.all([${produce}(queue), ${consume}(queue)]); }`,
  );
};

const stages: Work = (writer, ms) => {
  const count = 3 + writer.random(3);
  const [firstMs, secondMs] = twoPaces(writer, ms / (count + 1));
  const [first, second] = [timer(writer, firstMs), item(writer, secondMs)];
  const stage = writer.pick([
    `new Transform({ objectMode: true, async transform(row, _, done) { await ${first}(); done(null, row); } })`,
    `async function* (rows) { for await (const row of rows) { await ${first}(); yield row; } }`,
  ]);
  const sink = `new Writable({ objectMode: true, async write(_row, _, done) { await ${second}(); done(); } })`;
  return writer.add('stages', `async function $() { await pipeline(Readable.from(range(${count})), ${stage}, ${sink}); }`);
};

/** Each runs until `state` says that the work beside it is done. */
const loops = [
  'async function $(state) { while (!state.isDone) await sleep(MS); }',
  'async function $(state) { for (;;) { await sleep(MS); if (state.isDone) break; } }',
  'async function $({ controller: { signal } }) { while (!signal.aborted) await sleep(MS); }',
  'async function $(state) { while (!state.isDone) { spin(MS / 4); await turn(); } }',
  'function $(state) { return new Promise((done) => { const id = setInterval(() => { if (state.isDone) { clearInterval(id); done(); } }, MS); }); }',
  'function $(state) { return new Promise((done) => { const poll = () => { if (state.isDone) done(); else setTimeout(poll, MS); }; poll(); }); }',
  'async function $(state) { const id = setInterval(() => {}, MS); state.controller.signal.onabort = () => clearInterval(id); }',
];

const besideLoop: Work = (writer, ms) => {
  const loop = writer.addPart('loop', 4 + writer.random(7), writer.pick(loops));
  const main = writer.add(
    'finish',
    `async function $(state) { await ${work(writer, ms)}(); state.isDone = true; state.controller.abort(); }`,
  );
  const both = writer.pick([
    `void ${loop}(state); await ${main}(state);`,
    `await Promise.all([${main}(state), ${loop}(state)]);`,
    `void ${main}(state); await ${loop}(state);`,
  ]);
  return writer.add('beside', `async function $() { const state = { isDone: false, controller: new AbortController() }; ${both} }`);
};

const minCompositeMs = 200;

function work(writer: Writer, ms: number): string {
  const single = [timer, child, compute];
  if (writer.room < 2 || ms < minCompositeMs) return writer.pick(single)(writer, ms);
  return writer.pick([...single, sequence, parallel, parallel, pool, queue, stages, besideLoop, besideLoop])(writer, ms);
}

/** The same seed gives the same program. It runs for 0.6 to 0.8 s. */
export function generateHalvingProgram(seed: number): HalvingProgram {
  const writer = new Writer(seed);
  const main = writer.pick([sequence, sequence, sequence, parallel, besideLoop])(writer, 600 + writer.random(200));
  return { source: `${[...writer.lines, `await ${main}();`].join('\n')}\n`, parts: writer.parts };
}
