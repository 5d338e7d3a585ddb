// Checks the trace of the RPC template: answers follow their calls, a deadline reaches the server, and no call runs twice.

import { type EventLine, happensBefore, require } from './trace.ts';

interface TaskLine {
  readonly type: 'task';
  readonly id: string;
  readonly name: string;
  readonly outcome: string | null;
  readonly createdNs: number;
}

interface MessageLine {
  readonly type: 'message';
  readonly transport: string;
  readonly name: string;
  readonly reason: string;
  readonly send: string | null;
  readonly receive: string | null;
  readonly from?: string;
  readonly to?: string;
}

interface NodeLine {
  readonly type: 'node';
  readonly id: string;
  readonly name: string;
}

interface SliceLine {
  readonly type: 'slice';
  readonly task: string;
}

type Line = TaskLine | EventLine | MessageLine | NodeLine | SliceLine;

/** Takes the parsed NDJSON export of a traced `npm start`. Throws an Error that names the first property that does not hold. */
export function check(lines: readonly object[]): void {
  const all = lines as readonly Line[];
  const tasks = all.filter((line) => line.type === 'task');
  const events = all.filter((line) => line.type === 'event');
  checkOrders(tasks, events);
  checkForecast(tasks, events, all);
  checkDiagram(all, events);
  require(hasMark(events, 'failedPrecondition'), 'an error of the server arrives with its code');
  const calls = tasks.filter((task) => task.name === 'runMethod').length;
  // The named messages of one write share its event.
  const writes = new Set(all.flatMap((line) => (line.type === 'message' && line.transport === 'tcp' ? [line.send] : []))).size;
  require(writes <= 2 * calls, `a call needs at most two writes (${calls} calls, ${writes} writes)`);
}

/** Calls keep their order on a connection, so the first order belongs to the first reservation, and so on. */
function checkOrders(tasks: readonly TaskLine[], events: readonly EventLine[]): void {
  const orders = tasks.filter((task) => task.name === 'placeOrder');
  const reservations = tasks.filter((task) => task.name === 'Warehouse.reserve');
  require(orders.length === 64, `64 orders are placed (found ${orders.length})`);
  for (const [index, order] of orders.entries()) {
    const reservation = reservations[index];
    require(reservation !== undefined, 'each order is reserved');
    const follows =
      happensBefore(eventOf(events, order, 'create'), eventOf(events, reservation, 'create')) &&
      happensBefore(eventOf(events, reservation, 'settle'), eventOf(events, order, 'settle'));
    require(follows, `order ${index + 1} is reserved after its call and before its answer`);
  }
  // Besides these orders: one that is too large, and one whose answer is lost.
  require(hasMark(events, 'reserve arrived again'), 'a call whose answer is lost arrives again');
  require(reservations.length === orders.length + 2, `a call that arrives twice runs once (found ${reservations.length} reservations)`);
}

/** The forecast would compute for 100 slices. Only its deadline can stop it. */
function checkForecast(tasks: readonly TaskLine[], events: readonly EventLine[], lines: readonly Line[]): void {
  const [answer] = lines.filter((line) => line.type === 'message').filter(({ name }) => name === 'forecast: deadlineExceeded');
  const answered = events.find((event) => 'id' in event && event.id === answer?.send);
  const asked = tasks.find((task) => task.name === 'forecastInTime');
  require(asked !== undefined && answered !== undefined, 'the warehouse answers the call of the forecast');
  const forecast = tasks.find((task) => task.name === 'Warehouse.forecast' && task.createdNs < answered.timeNs);
  const call = lines
    .filter((line) => line.type === 'message')
    .find(({ transport, name }) => transport === 'annotation' && name === 'forecast');
  const arrived = events.find((event) => 'id' in event && event.id === call?.receive);
  // A call that arrives after its 200 ms does not start.
  if (forecast === undefined && arrived !== undefined && arrived.timeNs - asked.createdNs >= 200e6) return;
  const slices = lines.filter((line) => line.type === 'slice' && line.task === forecast?.id).length;
  require(forecast?.outcome === 'rejected' && slices < 100, `the deadline of the caller stops the forecast (after ${slices} slices)`);
}

/** What the Messages view shows. */
function checkDiagram(lines: readonly Line[], events: readonly EventLine[]): void {
  const nodes = new Map(lines.filter((line) => line.type === 'node').map(({ id, name }) => [id, name]));
  require([...nodes.values()].join() === 'shop,warehouse', `the nodes are the shop and the warehouse (found ${[...nodes.values()]})`);
  const declared = lines.filter((line) => line.type === 'message').filter(({ transport }) => transport === 'annotation');
  const arrows = declared.map(({ from, name, reason }) => `${nodes.get(from!)} ${name}${reason === 'none' ? '' : ' ✕'}`);
  const expected = {
    'shop reserve': 66,
    'shop reserve (retry)': 1,
    'warehouse reserve: result': 65,
    'warehouse reserve: result ✕': 1,
    'warehouse reserve: failedPrecondition': 1,
    'shop forecast': 2,
  };
  for (const [arrow, count] of Object.entries(expected)) {
    const found = arrows.filter((each) => each === arrow).length;
    require(found === count, `there are ${count} arrows "${arrow}" (found ${found})`);
  }
  require(arrows.filter((arrow) => arrow.endsWith('✕')).length === 1, 'only one message is lost');
  require(arrows.includes('warehouse forecast: deadlineExceeded'), 'the warehouse reports the deadline');
  const lastAnswer = declared.findLast(({ name }) => name.startsWith('forecast: '));
  const arrival = events.find((event) => 'id' in event && event.id === lastAnswer?.receive);
  const own = events.filter(({ thread, kind }) => thread === arrival?.thread && kind === 'mark');
  const isLate = own.findLast(({ name }) => name === 'shop: deadline of forecast')!.seq < arrival!.seq;
  const next = own.find(({ seq }) => seq > arrival!.seq);
  require(isLate && next?.name === 'shop: late answer ignored', 'an answer after its deadline is ignored');
}

function eventOf(events: readonly EventLine[], task: TaskLine, kind: string): EventLine {
  const found = events.find((event) => event.task === task.id && event.kind === kind);
  require(found !== undefined, `${task.name} has an event "${kind}"`);
  return found;
}

function hasMark(events: readonly EventLine[], text: string): boolean {
  return events.some((event) => event.kind === 'mark' && event.name.includes(text));
}
