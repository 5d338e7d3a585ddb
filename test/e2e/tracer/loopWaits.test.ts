// Work that starts after a `for await` has begun to wait belongs to the caller, and work of its iterator belongs to the loop.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { eventCode, taskCode } from '../../../src/model/codes.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const source = `const iterable = (next) => ({ [Symbol.asyncIterator]: () => ({ next }) });
const never = () => new Promise(() => {});
const mark = (name) => performance.mark(name);
async function consume(items) {
  for await (const item of items) break;
}
async function* relay(items) {
  for await (const item of items) yield item;
}
consume(iterable(never));
mark('caller after a promise');
consume(iterable(() => ({ done: true })));
mark('caller after a plain result');
consume([1]);
mark('caller after an array');
consume(relay(iterable(never)));
mark('caller after a generator');
consume(iterable(() => (Reflect.apply(Promise.prototype.then, never(), []), mark('iterator'), never())));
mark('caller after a derived promise');`;

it('a function that waits in its loop has returned to its caller', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.mjs'), source);
  const { events, tasks } = loadTrace((await record(['app.mjs'], { node: process.execPath, cwd })).trace).trace;
  const marking = Array.from(events.task).filter((_, event) => events.kind[event] === eventCode.mark);
  expect(marking.map((task) => tasks.kind[task] === taskCode.root)).toEqual([true, true, true, true, false, true]);
});
