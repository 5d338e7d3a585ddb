// What programs without `await` get: callbacks that were never called, the stages of streams, and the names of minified functions.

import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nameOfSource } from '../../../src/model/trace/sourceLocation.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { recordSource } from '../support/record.ts';

async function traceOf(source: string, args: readonly string[] = [], takesHeapSnapshot = true) {
  const ended = await recordSource('app.mjs', source, args, { takesHeapSnapshot });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  return loadTrace(ended.trace).trace;
}
const leftOf = (trace) => createCheckReport(trace, null).left.map(({ place, message }) => `${place.line} ${message}`);
const taskNames = (trace) => Array.from({ length: trace.tasks.count }, (_, task) => nameOfSource(trace, trace.tasks.source[task]));

const jobs = `import { EventEmitter } from 'node:events';
const gate = { waiting: [], enter(visitor) { this.waiting.push(visitor); } };
const bus = new EventEmitter();
function visit(done) { gate.enter(() => done()); }
function listen(done) { const finish = () => done(null); setImmediate(() => bus.once('go', finish)); }
function all(steps, end) { let open = steps.length; for (const step of steps) step(() => --open || end(open)); }
all([visit, visit, listen], () => console.log('over'));
function onClose(callback) { bus.once('close', () => callback()); }
function watch(done) { setImmediate(() => { bus.once('error', (error) => done(error)); bus.on('change', () => done()); }); }
function race(done) { setImmediate(() => bus.once('late', () => done())); setImmediate(done); }
for (const start of [onClose, watch, race]) start(() => console.log('heard'));
`;

it('lists the continuations that were never called, with their holders', async () => {
  expect(leftOf(await traceOf(jobs))).toEqual([
    '4 2 callbacks that were passed to gate.enter here were never called. Retained by: gate.waiting (app.mjs:2).',
    '5 A callback that was passed to bus.once here was never called. Retained by: a listener for "go" on bus (app.mjs:3).',
    expect.stringMatching(/^7 A callback that was passed to all here was never called\. Retained by/),
  ]);
});

it('lists them without a heap snapshot too', async () => {
  expect(leftOf(await traceOf(jobs, [], false))[0]).toBe('4 2 callbacks that were passed to gate.enter here were never called.');
});

it('says nothing about listeners, and takes no snapshot, if the work has finished', async () => {
  const trace = await traceOf(`${jobs}setImmediate(() => { bus.emit('go'); for (const visitor of gate.waiting) visitor(); });`);
  expect([...leftOf(trace), ...observationsOf(trace, 'heapSnapshot')]).toEqual([]);
});

it('has a task for each call of a stage of a pipeline', async () => {
  const trace = await traceOf(`import { Readable, Transform, Writable } from 'node:stream';
    const parse = new Transform({ transform: (chunk, _, done) => done(null, chunk) });
    class Store extends Writable { _write(chunk, _, done) { setImmediate(done); } }
    Readable.from(['a', 'b']).pipe(parse).pipe(new Store());
    await ReadableStream.from([1]).pipeTo(new WritableStream({ write() {} }));`);
  checkTrace(trace);
  const stages = taskNames(trace).filter((name) => /transform|write/.test(name));
  expect(stages.sort()).toEqual(['Store._write', 'Store._write', 'WritableStream.write', 'parse.transform', 'parse.transform']);
});

it('names minified functions as their source does', async () => {
  const source = `class Shop { async open() { await 0; } }
    const restock = async () => { await new Shop().open(); };
    async function trade() { await restock(); }
    trade();`;
  const { code } = transformSync(source, { minify: true, format: 'esm', sourcemap: 'inline', sourcefile: 'shop.js' });
  expect(taskNames(await traceOf(code))).toEqual(expect.arrayContaining(['trade', 'restock', 'Shop.open']));
});

it('says that the senders are unknown if a generator carries the messages of instances', async () => {
  const source = `class Peer {
      out = [];
      put(...notes) { this.out.push({ type: 'note', hops: notes[0].hops + 1 }); }
      drain() { const { out } = this; this.out = []; return out; }
    }
    const wire = [{ type: 'note', hops: 0 }];
    function* serve(peer) { peer.put(wire.shift()); for (const note of peer.drain()) yield note; }
    for (const peer of [new Peer(), new Peer()]) wire.push(serve(peer).next().value);`;
  const { missing } = createCheckReport(await traceOf(source, ['--instances', 'Peer']), null);
  expect(missing).toEqual([expect.stringContaining('unknown sender')]);
});
