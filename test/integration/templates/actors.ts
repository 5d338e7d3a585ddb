// Checks the trace of the actors template: what its README promises, and what defines actors.

import assert from 'node:assert/strict';
import { type DeclaredMessage, type Diagram, lostMessages, readDiagram } from './nodes.ts';

interface TaskLine {
  readonly type: 'task';
  readonly thread: string;
  readonly name: string;
  readonly createdNs: number;
  readonly settledNs: number;
}

interface EventLine {
  readonly type: 'event';
  readonly id: string;
  readonly thread: string;
  readonly seq: number;
  readonly timeNs: number;
  readonly kind: string;
  readonly name: string;
}

interface MessageLine {
  readonly type: 'message';
  readonly transport: string;
  readonly send: string | null;
  readonly receive: string | null;
}

type Line = TaskLine | EventLine | MessageLine;

/** A part of the trace: one of the two days in the shop. */
interface Day {
  readonly name: string;
  readonly tasks: readonly TaskLine[];
  readonly marks: Diagram['marks'];
  readonly messages: readonly DeclaredMessage[];
}

const behaviors = ['manageStock', 'chargeCard', 'keepBook'];
/** The limit of the mailbox of `orders`. As many messages may be on the way to another thread. */
const mailboxLimit = 5;

/** Expects the lines of an NDJSON export. Throws if the trace doesn't show what it has to. */
export function check(lines: readonly object[]): void {
  const known = lines as readonly Line[];
  const diagram = readDiagram(lines);
  const [oneThread, fourThreads] = ['one thread', 'four threads'].map((name) => findDay(known, diagram, name)) as [Day, Day];
  for (const day of [oneThread, fourThreads]) {
    checkOneMessageAtATime(day);
    checkRestart(day);
    checkArrows(day);
  }
  checkMailboxLimit(oneThread, mailboxLimit);
  checkMailboxLimit(fourThreads, 2 * mailboxLimit);
  checkThreads(oneThread, 1);
  checkThreads(fourThreads, 3);
  checkOrderOfMessages(known);
  assert.equal(lostMessages(diagram), '');
  // On the second day, the worker also says that its actor runs.
  assert.equal(diagram.bandOf('payments'), 'running, running, stopped, running, running, running, stopped');
}

function findDay(lines: readonly Line[], { marks, messages }: Diagram, name: string): Day {
  const [open, closed] = ['open', 'closed'].map((moment) => marks.find((mark) => mark.name === `${name}: ${moment}`));
  assert.ok(open && closed, `The marks "${name}: open" and "${name}: closed" are missing.`);
  const isWithin = (timeNs: number) => open.timeNs <= timeNs && timeNs <= closed.timeNs;
  const tasks = lines.filter((line) => line.type === 'task' && isWithin(line.createdNs)) as TaskLine[];
  return {
    name,
    tasks: tasks.sort((a, b) => a.createdNs - b.createdNs),
    marks: marks.filter(({ timeNs }) => isWithin(timeNs)),
    messages: messages.filter(({ send }) => send && isWithin(send.timeNs)),
  };
}

const tasksOf = (day: Day, name: string) => day.tasks.filter((task) => task.name === name);

function checkOneMessageAtATime(day: Day): void {
  for (const behavior of behaviors) {
    const tasks = tasksOf(day, behavior);
    assert.ok(tasks.length > 1, `${day.name}: ${behavior} has ${tasks.length} tasks.`);
    for (const [index, task] of tasks.slice(1).entries()) {
      assert.ok(
        task.createdNs >= tasks[index].settledNs,
        `${day.name}: ${behavior} handled two messages at a time at ${task.createdNs} ns.`,
      );
    }
  }
}

function checkRestart(day: Day): void {
  const crashed = day.marks.find(({ node, name }) => node === 'payments' && name === "down The card can't be read.");
  const restarted = day.marks.find(({ node, name }) => node === 'payments' && name === 'up');
  assert.ok(crashed && restarted && crashed.timeNs < restarted.timeNs, `${day.name}: payments did not crash and start again.`);
  const charged = tasksOf(day, 'chargeCard');
  assert.ok(
    charged.some(({ createdNs }) => createdNs > crashed.timeNs),
    `${day.name}: no payment after the crash.`,
  );
  // All but the one that crashed the actor lead to an invoice: the mailbox was kept.
  assert.equal(tasksOf(day, 'requestInvoice').length, charged.length - 1, `${day.name}: payments were lost in the crash.`);
}

function checkArrows(day: Day): void {
  const arrows = (label: string) => day.messages.filter(({ from, to, name }) => `${from} → ${to}: ${name}` === label);
  const charges = tasksOf(day, 'chargeCard');
  const expected = {
    'outside → payments: charge': charges.length,
    'payments → outside: charge reply': charges.length - 1,
    'payments → outside: charge error': 1,
    'payments → shop: crashed': 1,
    'shop → payments: start': 1,
    'outside → stock: putBack': 1,
    'outside → orders: record': charges.length - 1,
  };
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map((label) => [label, arrows(label).length])), expected, day.name);
  const threads = new Set(arrows('outside → payments: charge').map(({ receive }) => receive?.thread));
  assert.deepEqual([...threads], [charges[0].thread], `${day.name}: payments did not receive its messages in its own thread.`);
}

function checkMailboxLimit(day: Day, limit: number): void {
  const accepted = tasksOf(day, 'requestInvoice').map(({ settledNs }) => settledNs);
  const taken = tasksOf(day, 'keepBook').map(({ createdNs }) => createdNs);
  for (const [index, timeNs] of accepted.sort((a, b) => a - b).entries()) {
    const waiting = index + 1 - taken.filter((takenNs) => takenNs <= timeNs).length;
    assert.ok(waiting <= limit, `${day.name}: ${waiting} messages waited for orders, but its limit is ${limit}.`);
  }
}

function checkThreads(day: Day, count: number): void {
  const threads = new Set(behaviors.flatMap((behavior) => tasksOf(day, behavior).map(({ thread }) => thread)));
  assert.equal(threads.size, count, `${day.name}: the actors ran in ${threads.size} threads.`);
}

function checkOrderOfMessages(lines: readonly Line[]): void {
  const events = new Map(lines.filter((line) => line.type === 'event').map((event) => [event.id, event]));
  const lastReceived = new Map<string, number>();
  const messages = lines.filter((line) => line.type === 'message' && line.transport === 'worker') as MessageLine[];
  const pairs = messages.flatMap(({ send, receive }) => (send && receive ? [[events.get(send)!, events.get(receive)!] as const] : []));
  for (const [send, receive] of pairs.sort(([a], [b]) => a.seq - b.seq)) {
    const pair = `${send.thread} to ${receive.thread}`;
    assert.ok(receive.seq > (lastReceived.get(pair) ?? 0), `Messages from ${pair} arrived in another order.`);
    lastReceived.set(pair, receive.seq);
  }
}
