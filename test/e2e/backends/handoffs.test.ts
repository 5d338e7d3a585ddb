// The tracer follows a described library unnoticed. The library is a stand-in with the shape of amqplib; integration/brokers has real ones.

import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { causesOfActivity, sendsOf } from '../../../src/analysis/attribution/handoffs.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../../src/model/vocabulary.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';
import { printed } from '../../support/scoreFlows.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, run } from '../support/runs.ts';

const library = `module.exports = class Channel {
  consumers = new Map();
  connection = { sendMessage: (_, __, fields, ___, properties, content) => setImmediate(() => this.dispatchMessage({ fields, properties, content })) };
  publish(routingKey, text) { return this.connection.sendMessage(0, 0, { exchange: '', routingKey }, 0, {}, Buffer.from(text)); }
  cancel(tag) { this.consumers.delete(tag); }
  dispatchMessage(message) { const consumer = this.consumers.get('all'); const result = consumer(message); this.afterHandler?.(); return result; }
};`;
const start = `const channel = new (require('amqplib/lib/channel.js'))();\n`;

/** `text`: of the library. */
function createProject(program: string, version = '2.0.0', text = library): string {
  const cwd = realpathSync(makeFolder());
  mkdirSync(join(cwd, 'node_modules/amqplib/lib'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/amqplib/package.json'), JSON.stringify({ version }));
  writeFileSync(join(cwd, 'node_modules/amqplib/lib/channel.js'), text);
  writeFileSync(join(cwd, 'main.cjs'), start + program);
  return cwd;
}

async function recordProject(cwd: string, ...options: readonly string[]) {
  const ending = await record([...options, 'main.cjs'], { node: process.execPath, cwd });
  return { ...ending, file: ending.trace, trace: loadTrace(ending.trace).trace };
}

function handlersOf({ spans, strings }: Trace): readonly string[] {
  const own = Array.from(spans.kind.keys()).filter((span) => spans.kind[span] === spanCode.message);
  return own.map((span) => `${strings[spans.name[span]]} ${activityOutcomes[spans.outcome[span]]}`);
}

it('changes no stack, function text, order of microtasks, unhandled rejection or uncaught error', async () => {
  const cwd = createProject(`process.on('unhandledRejection', (error) => console.log('unhandled', error.stack));
    console.log(String(channel.dispatchMessage), String(channel.constructor));
    channel.afterHandler = () => Promise.resolve().then(() => console.log(1)).then(() => console.log(2)).then(() => console.log(3));
    async function reject() { await null; console.log('resumed'); throw new Error('rejected'); }
    channel.consumers.set('all', ({ content }) => { console.log(new Error().stack); if (content.length > 1) throw new RangeError('thrown'); return reject(); });
    channel.publish('a', 'a');
    setImmediate(() => channel.publish('b', 'bb'));`);
  const { trace, stdout, stderr, code } = await recordProject(cwd, '--level=full');
  expect({ stdout, stderr, code }).toEqual({ ...(await run(process.execPath, ['main.cjs'], { cwd })), signal: undefined });
  expect(handlersOf(trace)).toEqual(['a failed', 'b failed']);
  expect(observationsOf(trace, 'handlerFailed')).toHaveLength(2);
});

it('gives a handler its own code, but not the later work of the library, and records no payload', async () => {
  const cwd = createProject(`channel.afterHandler = () => setImmediate(() => console.log('later 1'));
    channel.consumers.set('all', () => { console.log('got 1'); return new Promise((resolve) => setTimeout(resolve, 5)); });
    channel.publish('orders.4711.paid', ['hu', 'sh'].join(''));`);
  const { trace, file } = await recordProject(cwd, '--level=full');
  const { owner } = printed(trace, 'got')[0];
  expect(handlersOf(trace)).toEqual(['orders.:id.paid succeeded']);
  expect(owner?.basis).toBe('recorded');
  expect(printed(trace, 'later')[0].owner).toBeNull();
  expect(causesOfActivity(trace, owner!.span).map(({ send, basis }) => [trace.sources.line[send!.fact.source], basis])).toEqual([
    [4, 'presumed'],
  ]);
  expect(recordedBytesOf(file)).not.toContain('hush');
});

it('keeps a failed handler under load at level watch, counts the others, and has no channel with --no-names', async () => {
  const cwd = createProject(`let count = 0;
    process.on('unhandledRejection', () => {});
    channel.consumers.set('all', () => (++count === 3000 ? Promise.reject(new Error('last')) : undefined));
    for (let at = 0; at < 3000; at++) channel.publish('orders', '');`);
  const { trace } = await recordProject(cwd, '--level=watch', '--no-names');
  const omitted = observationsOf(trace, 'omittedHandlers').reduce((sum, { count }) => sum + count, 0);
  expect(omitted).toBeGreaterThan(0);
  expect(omitted + handlersOf(trace).length).toBe(3000);
  expect(handlersOf(trace)).toContain('amqplib failed');
});

it.each([
  ['a later version', '3.0.0', library, 'amqplib 3.0.0 passes on is not linked'],
  ['other code', '2.0.0', library.replace('consumer(message)', 'consumer.call(this, message)'), 'its code differs'],
])('links nothing, and says so, for %s', async (_, version, text, note) => {
  const cwd = createProject(`channel.consumers.set('all', () => console.log('got')); channel.publish('a', 'a');`, version, text);
  const { trace, stdout } = await recordProject(cwd, '--level=full');
  expect([stdout, sendsOf(trace), handlersOf(trace)]).toEqual(['got\n', [], []]);
  expect(trace.header.gaps.join()).toContain(note);
});

it('lists a library without a description as missing, and the run is still checked', async () => {
  const cwd = createProject(`require('bee-queue');`);
  mkdirSync(join(cwd, 'node_modules/bee-queue'));
  writeFileSync(join(cwd, 'node_modules/bee-queue/index.js'), '');
  const { trace, file } = await recordProject(cwd, '--level=full');
  expect(trace.header.gaps.filter((gap) => gap.includes('bee-queue passes on is not linked'))).toHaveLength(1);
  expect((await runCliHere(cwd, 'check', file)).code).toBe(0);
});
