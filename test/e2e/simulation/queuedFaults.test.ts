// Faults for the messages of instances that pass through a queue, a promise, a `try` or a package.

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { fateCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { checksumsOf } from '../../../src/explore/cluster/compareRuns.ts';
import { Simulation } from '../../../src/explore/cluster/simulation.ts';
import { StepByStep } from '../../../src/explore/cluster/stepByStep.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import { type ClusterScheduleFile, parseScheduleFile } from '../../../src/model/schedule/scheduleFile.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lockstepPrograms, printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';
import { byEffort } from '../../support/thorough.ts';
import { makeFolder } from '../support/runs.ts';

type Case = [name: string, way: string, fault: Fault, printed: string, ...doubts: string[]];

const checks = { fields: { instances: ['Peer'] } };
const usual: Parameters<typeof withSession>[1] = { checks, isInPlace: true };
const late: Fault = { kind: 'delay', when: { event: 'send count', nth: 1 }, ms: 200 };
const cut: Fault = { ...late, kind: 'partition', who: 'sender' };
const pause: Fault = { ...late, kind: 'pause', who: 'receiver' };

function simulate(way: string, fault: Fault, options = usual, trace?: string) {
  return withSession(['queues.cjs', way], options, async (session) => {
    const run = await session.run({ seed: 0, faults: [fault] }, usualRules, { trace });
    const doubts = session.cluster.limits.doubts.map((doubt) => translateText(doubt));
    return { printed: printedBy(run).trim().replaceAll('\n', ' '), doubts };
  });
}

const variants: Case[] = [
  ['a paused node reads its mailbox afterwards', 'polled', pause, 'unread=3 1 2 3'],
  ['a loop that sleeps finds a late message in a later round', 'looped', late, '3 unread=2 1 2'],
  [
    'a driver waits for the mailbox that it lets a node read',
    'ticked',
    cut,
    '3 1 2 unread=0',
    'cannot delay them past a timer',
    'It assumes that this queue',
  ],
  ['a driver that may set its clock from each entry keeps their order', 'clocked', late, '1 2 3 unread=0', 'handled immediately'],
  ['a batch has its late messages last', 'batched', late, '3 1 2 unread=0', 'cannot delay them past a timer', 'It assumes that this queue'],
  ['the result of a late catch reaches the sender', 'returned', late, 'no3 unread=0 no1 no2'],
  ['the error of a late call rejects the promise of its transport', 'rejected', late, 'no3 unread=0 no1 no2'],
];

it.each<Case>([
  ['a node does not find the messages of a peer that is cut off, but other code does', 'polled', cut, '3 unread=2 1 2'],
  ['nothing is hidden from a node that would not look again', 'woken', late, '1 2 3 unread=0', 'takes them from a queue'],
  ['a node that awaits a late message waits longer', 'channel', late, 'unread=0 1 2 3'],
  [
    'a driver delivers a late message last, and gets its result',
    'driven',
    late,
    '3 1 2 unread=0',
    'cannot delay them past a timer',
    'It assumes that this queue',
  ],
  ['the error of a late call reaches its catch', 'caught', late, 'no3 unread=0 no1 no2'],
  ...byEffort([], variants),
])('%s', async (_, way, fault, printed, ...doubts) => {
  expect(await simulate(way, fault)).toEqual({ printed, doubts: doubts.map((doubt) => expect.stringContaining(doubt)) });
});

it('a message that is lost from a mailbox has its arrow', async () => {
  const trace = join(makeFolder(), 'run.ctrace');
  expect((await simulate('polled', { ...late, kind: 'lose' }, usual, trace)).printed).toBe('3 2 unread=0');
  expect([...graphOf(loadTrace(trace).trace).messages.fate]).toEqual([fateCode.delivered, fateCode.delivered, fateCode.lost]);
});

it('the calls that a package schedules are held with --include, as the doubt advises', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/courier'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/courier/index.js'), 'module.exports = (to, item) => void setImmediate(() => to.take(item));');
  copyFileSync(join(lockstepPrograms, 'queues.cjs'), join(cwd, 'queues.cjs'));
  expect((await simulate('packaged', late, { cwd, checks })).doubts).toEqual([expect.stringContaining('Add --include')]);
  const including = { cwd, checks: { ...checks, included: ['node_modules/courier'] } };
  expect(await simulate('packaged', late, including)).toEqual({ printed: '3 unread=0 1 2', doubts: [] });
});

it("a driver's queue is emptied step by step, and a replay takes the same course", async () => {
  await withSession(['queues.cjs', 'driven'], usual, async (session) => {
    const stepped = await session.cluster.run({}, async (machine) => {
      const steps = new StepByStep(new Simulation(machine, { plan: { seed: 0, faults: [] }, rules: usualRules, invariants: [] }));
      await steps.start();
      await steps.act({ kind: 'deliver', message: 3 });
      await steps.act({ kind: 'lose', message: 2 });
      await steps.act({ kind: 'wait', ms: 500 });
      return steps.finish();
    });
    const again = await session.run(stepped.plan, usualRules);
    expect([printedBy(stepped), printedBy(again)]).toEqual(Array(2).fill('3\n1\nunread=0\n'));
    expect(checksumsOf(again)).toEqual(checksumsOf(stepped));
  });
});

it.each([
  ['3 has the same events, without the messages in a mailbox', 'mailbox-3'],
  ['6 has the same events for timers, copies, queues and mailboxes', 'mixed-6'],
])('a schedule of version %s', async (_, name) => {
  const json = readFileSync(join(import.meta.dirname, `../../fixtures/${name}.schedule.json`), 'utf8');
  const file = parseScheduleFile(json, name) as ClusterScheduleFile;
  expect(checksumsOf(await withSession(file.command, usual, (session) => session.run(file, file.rules)))).toEqual(file.checksums);
});

it('a schedule of version 6 keeps the sender of a call that a helper makes without data from its node', async () => {
  const stored = JSON.parse(readFileSync(join(import.meta.dirname, '../../fixtures/mixed-6.schedule.json'), 'utf8'));
  const program = join(makeFolder(), 'wake.cjs');
  writeFileSync(
    program,
    `function wakeNext() { setTimeout(() => b.count(), 1); }
    class Peer { constructor(id) { this.id = id; } start() { wakeNext(); } count() { console.log('woken'); } }
    const [a, b] = [new Peer(1), new Peer(2)];
    a.start();
    setTimeout(() => console.log('later'), 50);`,
  );
  const printedWith = (version) => {
    const { rules } = parseScheduleFile(JSON.stringify({ ...stored, version }), 'wake') as ClusterScheduleFile;
    return withSession([program], usual, async (session) => printedBy(await session.run({ seed: 0, faults: [late] }, rules)));
  };
  expect([await printedWith(6), await printedWith(7)]).toEqual(['later\nwoken\n', 'woken\nlater\n']);
});
