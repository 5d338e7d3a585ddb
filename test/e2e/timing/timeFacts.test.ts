// The tracer records what tells where the time went. unit/recorded/whereTimeWent.test.ts judges that time on stored traces.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { outgoingCallsOf } from '../../../src/analysis/activities/callStarts.ts';
import { partsOfCall } from '../../../src/analysis/calls/callParts.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode, taskCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { lineOf } from '../../../src/viewmodel/table/cells.ts';
import { factsIn } from '../support/factsIn.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const program = `const { createServer, get } = require('node:http'), { once } = require('node:events');
const server = createServer((_, response) => { response.end(); });
const hold = (ms) => { for (const end = performance.now() + ms; performance.now() < end; ); };
const checkPassword = () => new Promise((resolve) => setTimeout(resolve, 1));
function logIn() { return Promise.resolve().then(() => { return checkPassword(); }).then(() => 'known'); }
const lookup = (_name, _options, done) => setImmediate(setTimeout, () => done(null, [{ address: '127.0.0.1', family: 4 }]), 50);
async function main() {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  for (let count = 0; count < 9; count++)
    await new Promise((resolve) => get({ host: 'localhost', port: server.address().port, lookup }, (answer) => answer.resume().on('end', resolve)));
  server.close();
  await logIn();
  // Each new timer makes Node.js read the time. After the old ones, it schedules the overdue one a millisecond from then.
  const others = [];
  for (let round = 0; round < 10; round++) await new Promise((resolve) => {
    setTimeout(() => setTimeout(resolve, 1), 1);
    for (let step = 0; step < 5; step++) setTimeout(() => { hold(1); others.push(setTimeout(() => {}, 3_600_000)); }, 1);
    hold(2);
  });
  for (const timer of others) clearTimeout(timer);
  void (async () => await require('node:timers/promises').setTimeout(60_000, null, { ref: false }))();
}
main();`;

let [file, trace] = [] as unknown as [string, Trace];
beforeAll(async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), program);
  file = (await record(['--level=full', 'app.cjs'], { node: process.execPath, cwd })).trace;
  ({ trace } = loadTrace(file));
});

it('slow turns, overdue timers and the ends of handles have records', () => {
  expect([...factsIn(file)]).toEqual(expect.arrayContaining(['busyTurn', 'timerOverdue', 'handleEnded']));
});

it('a request has the line of its synchronous handler', () => {
  expect(lineOf(trace, [...trace.spans.kind].indexOf(spanCode.request))?.line).toBe(2);
});

it('a call of node:http has the time until its socket has connected', () => {
  expect(partsOfCall(trace, outgoingCallsOf(trace)[0][0], 0, trace.header.durationNs)?.connectingNs).toBeGreaterThan(45e6);
});

it('a callback of "then" is named after its call or its function', () => {
  const names = Array.from(trace.tasks.name, (name) => trace.strings[name]);
  expect(names).toEqual(expect.arrayContaining(['then(checkPassword)', 'then in logIn']));
});

it('a sleep with `ref: false` is a timer that waits, unlike the cleared timers of sockets', () => {
  const { tasks } = trace;
  expect(collectFindings(trace).map(({ rule }) => rule)).not.toContain('never-settled');
  const pending = [...tasks.kind].filter((kind, task) => kind === taskCode.timer && Number.isNaN(tasks.settledNs.at(task)));
  expect(pending.length).toBeOneOf([1, 2, 3, 4]);
});
