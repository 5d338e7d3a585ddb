// Checks the trace of the actors template: what its README promises, and what defines actors.

import assert from 'node:assert/strict';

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
  readonly marks: readonly EventLine[];
}

const behaviors = ['manageStock', 'chargeCard', 'keepBook'];
/** The limit of the mailbox of `orders`. As many messages may be on the way to another thread. */
const mailboxLimit = 5;

/** Expects the lines of an NDJSON export. Throws if the trace doesn't show what it has to. */
export function check(lines: readonly object[]): void {
  const known = lines as readonly Line[];
  const [oneThread, fourThreads] = ['one thread', 'four threads'].map((name) => findDay(known, name)) as [Day, Day];
  for (const day of [oneThread, fourThreads]) {
    checkOneMessageAtATime(day);
    checkRestart(day);
  }
  checkMailboxLimit(oneThread, mailboxLimit);
  checkMailboxLimit(fourThreads, 2 * mailboxLimit);
  checkThreads(oneThread, 1);
  checkThreads(fourThreads, 3);
  checkOrderOfMessages(known);
}

function findDay(lines: readonly Line[], name: string): Day {
  const marks = lines.filter((line) => line.type === 'event' && line.kind === 'mark') as EventLine[];
  const [open, closed] = ['open', 'closed'].map((moment) => marks.find((mark) => mark.name === `${name}: ${moment}`));
  assert.ok(open && closed, `The marks "${name}: open" and "${name}: closed" are missing.`);
  const isWithin = (timeNs: number) => open.timeNs <= timeNs && timeNs <= closed.timeNs;
  const tasks = lines.filter((line) => line.type === 'task' && isWithin(line.createdNs)) as TaskLine[];
  return { name, tasks: tasks.sort((a, b) => a.createdNs - b.createdNs), marks: marks.filter(({ timeNs }) => isWithin(timeNs)) };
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
  const crashed = day.marks.find(({ name }) => name === 'payments crashed');
  const restarted = day.marks.find(({ name }) => name === 'payments started');
  assert.ok(crashed && restarted && crashed.timeNs < restarted.timeNs, `${day.name}: payments did not crash and start again.`);
  const charged = tasksOf(day, 'chargeCard');
  assert.ok(
    charged.some(({ createdNs }) => createdNs > crashed.timeNs),
    `${day.name}: no payment after the crash.`,
  );
  // All but the one that crashed the actor lead to an invoice: the mailbox was kept.
  assert.equal(tasksOf(day, 'requestInvoice').length, charged.length - 1, `${day.name}: payments were lost in the crash.`);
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
