// The tracer records what has ended a loop, and the program does not notice that its conditions are read.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { factsIn } from '../support/factsIn.ts';
import { record, recordSource } from '../support/record.ts';
import { programs } from '../support/runs.ts';

it('records the change that has ended each kind of loop', async () => {
  const { trace } = await record(['--level=full', join(programs, 'loops/app.mjs')], { node: process.execPath });
  const lines = [...factsIn(trace)].flatMap((fact) => /^conditionChanged .*:(\d+)$/.exec(fact)?.[1] ?? []);
  expect(lines).toHaveLength(10);
});

const traps = `import { setTimeout as sleep } from 'node:timers/promises';
let reads = 0;
const hidden = { get isDone() { return ++reads > 3; } };
while (!hidden.isDone) await sleep(1);
const proxy = new Proxy({}, { get: () => ++reads > 6, getOwnPropertyDescriptor() { reads += 100; }, getPrototypeOf() { reads += 100; } });
do await sleep(1); while (!proxy.isDone)
console.log(reads);

const state = { step: 0 };
async function jumps() {
  outer: inner: for (var round = 0; ; round++) {
    while (!state.isOver) if (await sleep(1, round) < 2) continue outer; else break inner;
  }
  if (round) while (state.isOver) await 0; else console.log('else');
  try { while (!state.isOver) await Promise.reject(new Error('thrown')); } catch (error) { console.log(error.message); }
  while (!(await state.isOver) && state.step++ < 2);
  for (;;) { await 0; if (round || late.isDone || state.missing.isDone) return round; }
}
console.log(await jumps(), String(jumps));
const late = {};

let weak;
(async (own) => { weak = new WeakRef(own); setTimeout(() => { own.isDone = true; }); while (!own.isDone) await sleep(1); })({});
for (let tries = 0; tries < 3; tries++) await sleep(2);
for (let tries = 0; tries < 3; tries++) { await sleep(1); gc(); }
console.log(weak.deref());
`;

it('runs no getter or trap, keeps the control flow, and keeps nothing of a loop that has ended', async () => {
  const source = `import { setFlagsFromString } from 'node:v8'; import { runInNewContext } from 'node:vm';
setFlagsFromString('--expose-gc'); const gc = runInNewContext('gc');\n${traps}`;
  const { cwd, stdout, trace } = await recordSource('app.mjs', source, ['--level=full']);
  expect(stdout).toBe(spawnSync(process.execPath, ['app.mjs'], { cwd, encoding: 'utf8' }).stdout);
  expect(stdout).toMatch(/undefined\n$/);
  expect(factsIn(trace)).toContain('loopEndUnknown');
});
