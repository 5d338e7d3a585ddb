// The runtime of the labs: one program behaves the same in a simulation, on threads and on processes.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { createAnnotator, trace } from './lab/annotations.ts';
import { type History, notesOf, type Scenario } from './lab/node.ts';
import { runOnProcesses } from './lab/processes.ts';
import { seedsFrom } from './lab/seeds.ts';
import { simulate } from './lab/simulation.ts';
import { replayOnThreads } from './lab/threads.ts';

type Counting = Scenario<number, { value: number; starts: number }>;

/** The sender counts every 10 ms. The receiver notes each number, and how often it has started. */
function counting(changes: Partial<Counting>): Counting {
  return {
    seed: 1,
    names: ['sender', 'receiver'],
    network: { minDelayMs: 1, maxDelayMs: 1 },
    faults: [],
    untilMs: 50,
    describe: () => undefined,
    program(node) {
      const starts = (node.load<number>('starts') ?? 0) + 1;
      node.save('starts', starts);
      function count(value: number): void {
        node.send(1, value);
        node.after(10, () => count(value + 1));
      }
      if (node.id === 0) count(0);
      return (value) => node.note({ value, starts });
    },
    ...changes,
  };
}

const sourceOf = (changes: Partial<Counting>) => ({
  moduleUrl: `data:text/javascript,export default ${encodeURIComponent(`${counting}`)}`,
  args: [changes],
});
const received = (changes: Partial<Counting>) => notesOf(simulate(counting(changes))).map(({ value }) => value);
const bad = { untilMs: 300, network: { minDelayMs: 1, maxDelayMs: 50, loss: 0.2, duplication: 0.2, reorders: true } };

test('the seed decides the history', () => {
  assert.deepEqual(received(bad), received(bad));
  assert.notDeepEqual(received(bad), received({ ...bad, seed: 2 }));
});

test('SEEDS must be a positive whole number', () => {
  for (const text of ['', 'many', '0', '-1', '0.5']) {
    process.env.SEEDS = text;
    assert.throws(() => seedsFrom(1), /in SEEDS/);
  }
  process.env.SEEDS = '2';
  assert.deepEqual(seedsFrom(1), [2, 3]);
});

test('messages keep their order unless the network reorders', () => {
  const isSorted = (reorders: boolean) =>
    received({ ...bad, network: { ...bad.network, reorders } }).every((value, index, all) => value >= (all[index - 1] ?? 0));
  assert.deepEqual([isSorted(false), isSorted(true)], [true, false]);
});

test('a crash and a partition lose messages, and a pause delays them', () => {
  const during = (kind: 'crash' | 'pause' | 'partition') =>
    notesOf(simulate(counting({ faults: [{ kind, nodes: [1], fromMs: 5, untilMs: 35 }] }))).map(({ atMs, starts }) => `${atMs}/${starts}`);
  assert.deepEqual(during('crash'), ['1/1', '41/2']);
  assert.deepEqual(during('partition'), ['1/1', '41/1']);
  assert.deepEqual(during('pause'), ['1/1', '35/1', '35/1', '35/1', '41/1']);
});

test('threads repeat a simulation with loss, duplicates and a crash', async () => {
  await assert.doesNotReject(replayOnThreads(sourceOf({ ...bad, faults: [{ kind: 'crash', nodes: [1], fromMs: 90, untilMs: 150 }] })));
});

test('timers that a pause delays run in the order in which they were due', () => {
  const program: Counting['program'] = (node) => {
    for (const value of [30, 20]) node.after(value, () => node.note({ value, starts: 1 }));
    return () => {};
  };
  assert.deepEqual(received({ names: ['alone'], program, faults: [{ kind: 'pause', nodes: [0], fromMs: 5, untilMs: 40 }] }), [20, 30]);
});

/** What is published in this thread during the test, as "time node values". */
function listen(context: TestContext): string[] {
  const lines: string[] = [];
  function add(value: unknown): void {
    const { timeMs, node, ...values } = value as Record<string, unknown>;
    lines.push(`${timeMs} ${node} ${JSON.stringify(values).replaceAll('"', '')}`);
  }
  trace.subscribe(add);
  context.after(() => trace.unsubscribe(add));
  return lines;
}

test('a simulation publishes nothing, and the annotations of its history have its names and times', (context) => {
  const lines = listen(context);
  const faults: Counting['faults'] = [{ kind: 'crash', nodes: [1], fromMs: 5, untilMs: 8 }];
  const scenario = counting({
    untilMs: 9,
    faults,
    describe: ({ value }) => `gets ${value}`,
    statusAfter: () => 'busy',
    label: () => 'count',
  });
  const history = simulate(scenario);
  assert.deepEqual(lines, []);
  history.forEach(createAnnotator(scenario, 1000));
  assert.deepEqual(lines, [
    '1000 sender {state:{status:running}}',
    '1000 sender {send:0/0/0,to:receiver,name:count}',
    '1000 receiver {state:{status:running}}',
    '1001 receiver {receive:0/0/0}',
    '1001 receiver {mark:gets 0}',
    '1001 receiver {state:{status:busy}}',
    '1005 receiver {down:true}',
    '1008 receiver {down:false}',
    '1008 receiver {state:{status:running}}',
  ]);
});

test('partitions that overlap divide the nodes further, until the last one ends', (context) => {
  const lines = listen(context);
  const faults: Counting['faults'] = [
    { kind: 'partition', nodes: [0], fromMs: 1, untilMs: 3 },
    { kind: 'partition', nodes: [1], fromMs: 2, untilMs: 4 },
  ];
  const annotate = createAnnotator(counting({ names: ['a', 'b', 'c'], faults }));
  for (const atMs of [1, 2, 3, 4]) annotate({ kind: 'partition', node: 0, atMs });
  assert.deepEqual(lines, [
    '1 a {partition:[[a],[b,c]]}',
    '2 a {partition:[[a],[b],[c]]}',
    '3 a {partition:[[a,c],[b]]}',
    '4 a {partition:[]}',
  ]);
});

const hasStarted = (count: number) => (history: History<number, { starts: number }>) =>
  notesOf(history).some(({ starts }) => starts === count);

test('a process that is killed restarts with what it has saved, and the diagram shows that', async (context) => {
  const lines = listen(context);
  const source = sourceOf({ untilMs: 60_000, faults: [{ kind: 'crash', nodes: [1], fromMs: 0, untilMs: 10 }] });
  assert.ok(hasStarted(2)(await runOnProcesses(source, hasStarted(2), hasStarted(1))));
  assert.match(lines.join(), /receiver {receive:.*receiver {down:true}.*receiver {down:false}.*receiver {receive:/);
});

test('a process stays paused when it restarts and when another pause ends, so the run fails at its limit', async () => {
  const faults: Counting['faults'] = [
    { kind: 'pause', nodes: [0, 1], fromMs: 0 },
    { kind: 'pause', nodes: [0], fromMs: 0, untilMs: 10 },
    { kind: 'crash', nodes: [1], fromMs: 0, untilMs: 10 },
  ];
  // The crash is in the history if a busy machine starts the process more than 10 ms late. All other events come from a process that runs.
  const hasRun = (history: History<number, unknown>) => history.some(({ kind }) => kind !== 'crash');
  await assert.rejects(runOnProcesses(sourceOf({ untilMs: 600, faults }), hasRun), /not done after 600 ms/);
});

test('a process that is killed from outside fails the run, also before it is ready', async () => {
  const { moduleUrl, args } = sourceOf({ names: ['alone'] });
  const source = { moduleUrl: `${moduleUrl}; if (process.argv[2] === 'alone') process.kill(process.pid, 'SIGKILL');`, args };
  await assert.rejects(
    runOnProcesses(source, () => false),
    process.platform === 'win32' ? /alone has ended with exit code 1/ : /alone has ended with SIGKILL/,
  );
});
