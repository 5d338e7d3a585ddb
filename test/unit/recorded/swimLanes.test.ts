// Which calls of a small program get lanes, and where its arrows start and end.

import { expect, it } from 'vitest';
import { findWakeUps } from '../../../src/layout/calls/gatherWakeUps.ts';
import { drawLanes } from '../../e2e/support/drawLanes.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const draw = async (source) => drawLanes(await traceOfRun({ files: { 'app.mjs': source }, args: ['--level', 'full', 'app.mjs'] }));

it('a synchronous handler of requests has a lane at both of its arrows', async () => {
  const { chosen } = await draw(`import { once } from 'node:events';
import http from 'node:http';
const server = http.createServer((_, response) => response.end()).unref();
await once(server.listen(0, '127.0.0.1'), 'listening');
http.get({ host: '127.0.0.1', port: server.address().port, agent: false });`);
  const [request, response] = chosen.messages;
  expect(response.from).toEqual(request.to);
  expect(chosen.rows.flatMap(({ item }) => item ?? [])).toContainEqual(request.to);
});

it('a message ends at a listener that only prints, and at the call that awaits it among others', async () => {
  const { chosen, arrows } = await draw(`const [news, answers] = [new MessageChannel(), new MessageChannel()];
news.port2.once('message', console.log);
async function collect() {
  const answer = new Promise((resolve) => answers.port2.once('message', resolve));
  await Promise.all([answer, new Promise(() => {})]);
}
collect();
news.port1.postMessage({ type: 'news' });
answers.port1.postMessage({ type: 'answer' });`);
  const printing = chosen.steps.find(({ effects }) => effects.length > 0);
  expect(chosen.messages[0].to?.index).toBe(printing.task);
  expect(arrows[1]).toMatch(/> collect.*: answer/);
});

it('a call wakes another one through Promise.race, but not by its return', async () => {
  const { trace, chosen } = await draw(`const channel = Promise.withResolvers();
async function produce() { await null; channel.resolve(); }
async function consume() { await Promise.race([channel.promise, new Promise(() => {})]); }
await Promise.all([consume(), produce()]);`);
  const calls = new Set(chosen.rows.flatMap((row) => row.calls?.tasks ?? []));
  const names = findWakeUps(trace, calls).map(({ from, to }) => [from, to].map((task) => trace.strings[trace.tasks.name[task]]));
  expect(names).toEqual([['produce', 'consume']]);
});

it('each message of an IPC channel ends on its own call of the listener, which its details name', async () => {
  const { trace, chosen, arrows } = await draw(`import { fork } from 'node:child_process';
function onJob({ type }) { if (type === 'last') process.disconnect(); }
function feed() { for (const type of ['first', 'last']) this.send({ type }); }
if (process.send) process.on('message', onJob).send({ type: 'ready' });
else fork(import.meta.filename).on('message', feed);`);
  expect(arrows.slice(1)).toEqual(['feed > onJob #1: first', 'feed > onJob #2: last']);
  const { facts } = await sourceOfTrace(trace).detail({ kind: 'message', index: chosen.messages[2].message });
  expect(facts[1].value).toContainEqual(expect.objectContaining({ text: 'onJob #2' }));
  const { effect } = await sourceOfTrace(trace).causes({ kind: 'message', index: chosen.messages[2].message });
  expect(effect.steps.map(({ text }) => text)).toEqual([expect.stringContaining('onJob #2')]);
});

it('the timers of overlapping promise chains have a lane each, and that of an awaited sleep has none', async () => {
  const { chosen } = await draw(`const delay = () => new Promise((resolve) => setTimeout(resolve, 1));
for (const chain of [1, 2]) delay().then(() => chain);
await delay();`);
  expect(chosen.rows.filter(({ label }) => label?.startsWith('setTimeout'))).toHaveLength(2);
});
