// Generated programs of reads, writes, atomics and messages have the races that a plain reference of happens-before finds.
//
// All programs share one recording of three threads, and each operation has a line. The threads take turns through the `Atomics` of
// another context, which the tracer does not see, so the reference knows the schedule.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeCutSearches } from '../../../src/analysis/cutSearches.ts';
import { findDataRaces } from '../../../src/analysis/memory/dataRaces.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

const span = (from, count) => Array.from({ length: count }, (_, at) => from + at);
const cell = (at) => span(4 * at, 4);

/** `at` is 0 to 2. No cell ever has the value 99. */
const forms = {
  read: (at) => ({ code: `a[${at}]`, reads: cell(at) }),
  write: (at) => ({ code: `a[${at}] = 1`, writes: cell(at) }),
  byte: (at) => ({ code: `new Uint8Array(a.buffer, 3)[${at}] = 1`, writes: [3 + at] }),
  get: (at) => ({ code: `new DataView(a.buffer).getInt16(${2 + at})`, reads: span(2 + at, 2) }),
  fill: (at) => ({ code: `a.fill(1, ${at}, 2)`, writes: span(4 * at, 8 - 4 * at) }),
  set: (at) => ({ code: `a.set([1], ${at})`, writes: cell(at) }),
  copy: (at) => ({ code: `a.copyWithin(${at}, 1, 2)`, reads: cell(1), writes: cell(at) }),
  load: (at) => ({ code: `Atomics.load(a, ${2 + (at % 2)})`, reads: cell(2 + (at % 2)), isAtomic: true }),
  narrow: () => ({ code: 'Atomics.load(new Int8Array(a.buffer), 12)', reads: [12], isAtomic: true }),
  store: (at) => ({ code: `Atomics.store(a, ${2 + (at % 2)}, 1)`, writes: cell(2 + (at % 2)), isAtomic: true }),
  add: () => ({ code: 'Atomics.add(a, 3, 1)', reads: cell(3), writes: cell(3), isAtomic: true }),
  fail: () => ({ code: 'Atomics.compareExchange(a, 3, 99, 1)', reads: cell(3), isAtomic: true }),
  send: (at) => ({ code: `ports[${at}]?.postMessage(0)`, to: at }),
  receive: () => ({ code: 'drain()', isReceive: true }),
};

const operation = fc
  .tuple(fc.nat(2), fc.constantFrom(...Object.keys(forms), 'add', 'add', 'send', 'send', 'receive'), fc.nat(2))
  .map(([thread, form, at]) => ({ thread, reads: [], writes: [], ...forms[form](at) }));

/** The pairs of operations that race. */
function reference(program) {
  const pasts = new Map();
  const sizeOf = ({ reads, writes }) => Math.max(reads.length, writes.length);
  const meets = (a, b) => a.writes.some((byte) => b.reads.includes(byte) || b.writes.includes(byte));
  return program.flatMap((b, at) => {
    const earlier = program.slice(0, at);
    const written = b.isAtomic && b.reads.length > 0 && earlier.findLast((a) => a.isAtomic && `${a.writes}` === `${b.reads}`);
    const causes = earlier.filter((a) => a.thread === b.thread || a === written || (b.isReceive && a.to === b.thread));
    pasts.set(b, new Set(causes.flatMap((a) => [a, ...pasts.get(a)])));
    return earlier
      .filter((a) => !pasts.get(b).has(a) && !(a.isAtomic && b.isAtomic && sizeOf(a) === sizeOf(b)) && (meets(a, b) || meets(b, a)))
      .map((a) => [a, b]);
  });
}

const driver = `
  import { runInNewContext } from 'node:vm';
  import { MessageChannel, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads';
  const { me, ports, turn, arrays } = workerData ?? start();
  const onTurn = runInNewContext('(get) => (name) => (value) => Atomics[name](get(), 0, value)')(() => turn);
  const [load, store, wait, notify] = ['load', 'store', 'wait', 'notify'].map(onTurn);
  function start() {
    const [turn, ...arrays] = Array.from({ length: steps.at(-1)[1] + 2 }, () => new Int32Array(new SharedArrayBuffer(16)));
    const [x, y, z] = [0, 1, 2].map(() => new MessageChannel());
    const roles = [[null, x.port1, y.port1], [x.port2, null, z.port1], [y.port2, z.port2, null]].map((ports, me) => ({ me, ports, turn, arrays }));
    for (const role of roles.slice(1)) new Worker(import.meta.filename, { workerData: role, transferList: role.ports.filter(Boolean) });
    return roles[0];
  }
  function drain() {
    for (const port of ports) while (port && receiveMessageOnPort(port));
  }
  function waitFor(at) {
    for (let now; (now = load()) !== at; ) wait(now);
  }
  for (const [at, [thread, program, run]] of steps.entries()) {
    if (thread !== me) continue;
    waitFor(at);
    run(arrays[program]);
    store(at + 1);
    notify();
  }
  waitFor(steps.length);`;

it('reports exactly the accesses that race with an earlier one', async () => {
  const generated = await fc.sample(fc.array(operation, { minLength: 6, maxLength: 16 }), {
    numRuns: 80,
    seed: Number(process.env.TEST_SEED ?? 1),
  });
  // The main thread writes before the workers have got their ports.
  const programs = [[0, 1].map((thread) => ({ thread, reads: [], ...forms.write(0) })), ...generated];
  const lines = programs.flatMap((program, at) => program.map(({ thread, code }) => `[${thread}, ${at}, (a) => ${code}],`));
  const { trace } = loadTrace((await recordSource('laws.mjs', `const steps = [${lines.join('\n')}];${driver}`, ['--variables'])).trace);
  const all = programs.flat();
  const expected = programs.flatMap(reference).map((pair) => pair.map((each) => all.indexOf(each)));
  const found = findDataRaces(trace).map(({ first, second }) => [first, second].map(({ step }) => trace.sources.line[step.source] - 1));
  expect(describeCutSearches(trace)).toEqual([]);
  expect(found.map(String).filter((pair) => !expected.map(String).includes(pair))).toEqual([]);
  expect(new Set(found.map(([, second]) => second))).toEqual(new Set(expected.map(([, second]) => second)));
  expect(expected.length).toBeGreaterThan(100);
});
