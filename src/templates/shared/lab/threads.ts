// Replays a simulation with a thread for each node, so that Trace Concurrency can show it.
// The threads run the real programs and exchange real messages. Only the order and the times of their inputs come from the simulation.
// The threads take turns by polling a shared counter, because `Atomics.notify` would add causes that the algorithm does not have. A
// message that is still on its way at the end is not drawn, because it would look lost.

import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { MessageChannel, type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import { createAnnotator, trace } from './annotations.ts';
import { createMachine } from './machine.ts';
import { type Event, type Fault, type History, loadScenario, type ScenarioSource } from './node.ts';
import { describeFaults, type FaultChange, findUndelivered } from './sentences.ts';
import { simulate } from './simulation.ts';

/** A second run in the same diagram needs later times and other names. */
export interface Placement {
  readonly originMs: number;
  readonly suffix: string;
}

/** `turn` is the position among the steps of all nodes. */
type Step = { readonly turn: number; readonly event: Event<unknown, unknown> | FaultChange; readonly isShown: boolean };

interface Role extends Placement {
  readonly id: number;
  readonly source: ScenarioSource;
  readonly slowdown: number;
  /** The simulated time of the last event of any node. */
  readonly endMs: number;
  readonly steps: readonly Step[];
  /** Shared by all threads: how many steps are done. */
  readonly progress: Int32Array;
  /** Each delivery has a channel of its own, so that messages can overtake each other. */
  readonly incoming: MessagePort[];
  readonly outgoing: { messageId: string; port: MessagePort }[];
}

/** A simulated millisecond takes `slowdown` real ones. For up to a dozen nodes and a few hundred messages. */
export async function replayOnThreads<Message, Note>(
  source: ScenarioSource,
  slowdown = 1,
  placement: Placement = { originMs: 0, suffix: '' },
): Promise<History<Message, Note>> {
  const scenario = await loadScenario<Message, Note>(source);
  const history = simulate(scenario);
  const { onTheWay } = findUndelivered(scenario, history);
  const changes = describeFaults(scenario).flatMap(({ kind, node, atMs }) => (kind === 'crash' ? [] : { kind, node, atMs }));
  const events = [...changes, ...history].sort((a, b) => a.atMs - b.atMs);
  const steps = events.map((event, turn) => ({ turn, event, isShown: !onTheWay.has(event as Event<Message, Note>) }));
  const stepsOf = (id: number) => steps.filter(({ event }) => event.node === id);
  const shared = { ...placement, source, slowdown, endMs: history.at(-1)?.atMs ?? 0, progress: new Int32Array(new SharedArrayBuffer(4)) };
  const roles = scenario.names.map((_, id): Role => ({ ...shared, id, steps: stepsOf(id), incoming: [], outgoing: [] }));
  for (const { id, node, from } of history.filter((event) => event.kind === 'receive')) {
    const { port1, port2 } = new MessageChannel();
    roles[from].outgoing.push({ messageId: id, port: port1 });
    roles[node].incoming.push(port2);
  }
  const threads: Worker[] = [];
  try {
    for (const role of roles) {
      const transferList = [...role.incoming, ...role.outgoing.map(({ port }) => port)];
      threads.push(new Worker(import.meta.filename, { name: scenario.names[role.id] + role.suffix, workerData: { role }, transferList }));
      // One after another, so that the lanes are in the order of the nodes.
      await once(threads[role.id], 'message');
    }
    await story(threads);
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
  return history;
}

async function story(threads: readonly Worker[]): Promise<void> {
  const startMs = Date.now() + 30;
  for (const thread of threads) thread.postMessage(startMs);
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
  // Room for the labels of the last marks.
  await sleep(150);
}

/** Pauses and partitions cause no events, so each gets a labeled span on the timeline. */
function measureFaults({ id, slowdown, endMs }: Role, faults: readonly Fault[], startMs: number): void {
  const originMs = performance.now() + startMs - Date.now();
  for (const { kind, nodes, fromMs, untilMs = Infinity } of faults) {
    if (kind === 'crash' || !nodes.includes(id) || fromMs >= endMs) continue;
    const [start, end] = [fromMs, Math.min(untilMs, endMs)].map((atMs) => originMs + atMs * slowdown);
    setTimeout(
      () => performance.measure(kind === 'pause' ? 'paused' : 'partitioned', { start, end }),
      Math.max(0, end - performance.now()),
    );
  }
}

async function runNode(role: Role): Promise<void> {
  const { id, source, slowdown, steps, progress, incoming, outgoing } = role;
  const scenario = await loadScenario(source);
  const names = scenario.names.map((name) => name + role.suffix);
  const annotate = createAnnotator({ ...scenario, names }, role.originMs);
  trace.publish({ node: names[id] });
  let [nowMs, position] = [0, 0];

  const deviation = () =>
    new Error(`${names[id]} differs from its simulation. Use node.random() and node.nowMs(), and share no state between nodes.`);

  function finishStep(): void {
    const { event, isShown } = steps[position++];
    if (isShown) annotate(event);
    Atomics.add(progress, 0, 1);
  }

  function record(event: Event<unknown, unknown>): void {
    if (!isDeepStrictEqual(event, steps[position]?.event)) throw deviation();
    finishStep();
    if (event.kind !== 'send') return;
    for (const { messageId, port } of outgoing) if (messageId === event.id) port.postMessage(event.message);
  }

  const handle = createMachine(id, scenario, { disk: new Map(), nowMs: () => nowMs, record, schedule() {} });
  parentPort!.postMessage('ready');
  const [startMs] = await once(parentPort!, 'message');
  measureFaults(role, scenario.faults, startMs);
  while (position < steps.length) {
    const { event, turn } = steps[position];
    nowMs = event.atMs;
    await sleep(Math.max(0, startMs + Math.min(nowMs, role.endMs) * slowdown - Date.now()));
    // A busy machine must not change the order. To be woken would be a message, which the algorithm does not have.
    while (Atomics.load(progress, 0) < turn) await sleep(1);
    if (event.kind === 'send' || event.kind === 'note') throw deviation();
    if (event.kind === 'receive') handle({ ...event, message: (await once(incoming.shift()!, 'message'))[0] });
    else if (isFaultChange(event)) finishStep();
    else handle(event);
    if (steps[position]?.turn === turn) throw deviation();
  }
}

const isFaultChange = (event: Step['event']): event is FaultChange => event.kind === 'pause' || event.kind === 'partition';

// Not awaited: the module of the scenario can import this one.
if (workerData?.role) void runNode(workerData.role);
