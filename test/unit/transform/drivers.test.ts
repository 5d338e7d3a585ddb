// Which calls of `next` run a coroutine.

import { expect, it } from 'vitest';
import { driverMark, drivers } from '../../../src/model/kinds/drivers.ts';
import { transform } from '../../../src/transform/transform.ts';

it.each([
  ['scheduler', 'while (ready.length) { const task = ready.shift(); if (!task.next().done) ready.push(task); }'],
  ['scheduler', 'function run(task) { const step = task.body.next(); if (!step.done) setTimeout(() => run(task), step.value); }'],
  ['scheduler', 'function tick() { const step = task.next(); if (!step.done) setTimeout(tick, step.value); }'],
  ['scheduler', 'async function run(task) { let step = task.next(); while (!step.done) step = task.next(await step.value); }'],
  ['scheduler', 'class Task { run() { return this.body.next(this.answer); } }'],
  ['steps', 'ping.next(); pong.next();'],
  ['steps', 'tasks = tasks.filter((task) => !task.next().done);'],
  ['steps', 'test(() => { const saga = load(); expect(saga.next()); expect(saga.next(user)); });'],
  ['steps', 'var saga = load(); test(() => { const step = saga.next(user); check(saga); });'],
  [undefined, 'const nextId = () => ids.next().value;'],
  [undefined, 'rows.next(); for (const row of rows) print(row);'],
  [undefined, 'function count(items) { let n = 0; while (!items.next().done) n++; return n; }'],
  [undefined, 'function zip(lists) { return lists.map((list) => list.next()); }'],
  [undefined, 'function* merge(heap) { for (;;) { const top = heap.pop(); yield top.next(); heap.push(top); } }'],
])('%s: %s', (expected, source) => {
  const { edits = [] } = transform({ source, fileName: 'app.mjs', format: 'module', typescript: false }) ?? {};
  expect(drivers.find((driver) => edits.some(({ text }) => text.includes(driverMark(driver))))).toBe(expected);
});
