// Runs a scenario with a process for each node: real time, and SIGKILL for a crash.
// This process is the network and the disks. Runs differ from each other, and a busy machine can make any timeout expire.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { createAnnotator } from './annotations.ts';
import { activeFaults, createNetwork } from './network.ts';
import { type Event, type Fault, type History, loadScenario, type ScenarioSource } from './node.ts';
import type { Order, Report } from './processNode.ts';
import { createRandom } from './random.ts';

type Condition<Message, Note> = (history: History<Message, Note>) => boolean;

/**
 * Ends when `isDone` holds. Rejects if the scenario ends before that, or if a process ends without a planned crash.
 * The times of the faults count from the moment when `isReadyForFaults` first holds.
 */
export async function runOnProcesses<Message, Note>(
  source: ScenarioSource,
  isDone: Condition<Message, Note>,
  isReadyForFaults: Condition<Message, Note> = () => true,
) {
  const scenario = await loadScenario<Message, Note>(source);
  const history: Event<Message, Note>[] = [];
  const ended = Promise.withResolvers<void>();
  /** In the time of the run. Empty until it is ready for them. */
  const faults: Fault[] = [];
  const arrivalTimes = createNetwork({ network: scenario.network, faults }, createRandom(scenario.seed));
  const annotate = createAnnotator({ ...scenario, faults });
  const disks = scenario.names.map(() => new Map<string, unknown>());
  const children: ChildProcess[] = [];
  const started = new WeakSet<ChildProcess>();
  const killed = new WeakSet<ChildProcess>();
  let agenda: { atMs: number; action: () => void }[] = [];
  let startMs = 0;
  const nowMs = () => Date.now() - startMs;
  const hasFault = (node: number, kind: Fault['kind']) => activeFaults(faults, kind, nowMs()).some(({ nodes }) => nodes.includes(node));
  // Sending to a process that has been killed fails, and the message is lost.
  const order = (child: ChildProcess, next: Order) => started.has(child) && child.send(next, () => {});

  function record(event: Event<Message, Note>): void {
    history.push(event);
    annotate(event);
  }

  function kill(child: ChildProcess): void {
    killed.add(child);
    child.kill('SIGKILL');
  }

  async function launch(node: number): Promise<() => void> {
    const child = fork(new URL('processNode.ts', import.meta.url), [scenario.names[node], JSON.stringify(source)], {
      serialization: 'advanced',
    });
    children[node] = child;
    child.on('exit', (code, signal) => {
      if (!killed.has(child)) ended.reject(new Error(`${scenario.names[node]} has ended with ${signal ?? `exit code ${code}`}.`));
    });
    await once(child, 'message');
    return () => {
      if (killed.has(child) || hasFault(node, 'crash')) return;
      started.add(child.on('message', (report: Report<Message, Note>) => started.has(child) && handle(node, report)));
      order(child, { kind: 'boot', node, startMs, disk: disks[node], isPaused: hasFault(node, 'pause') });
    };
  }

  function handle(node: number, report: Report<Message, Note>): void {
    for (const [key, value] of report.saved) disks[node].set(key, value);
    for (const event of report.events) record(event);
    for (const { id, to, message } of report.events.filter((event) => event.kind === 'send')) {
      const action = () => order(children[to], { kind: 'receive', id, from: node, message });
      for (const atMs of arrivalTimes(node, to, nowMs())) agenda.push({ atMs, action });
    }
  }

  const effects: Record<Fault['kind'], { begin(node: number): void; end(node: number): void }> = {
    crash: {
      begin(node) {
        kill(children[node]);
        if (started.delete(children[node])) record({ kind: 'crash', node, atMs: nowMs() });
      },
      end(node) {
        kill(children[node]);
        launch(node).then((start) => start(), ended.reject);
      },
    },
    pause: {
      begin: (node) => order(children[node], { kind: 'pause' }),
      end: (node) => hasFault(node, 'pause') || order(children[node], { kind: 'resume' }),
    },
    partition: { begin() {}, end() {} },
  };

  function planFaultsIfReady(): void {
    if (faults.length > 0 || !isReadyForFaults(history)) return;
    const originMs = nowMs();
    for (const fault of scenario.faults) {
      const [fromMs, untilMs] = [originMs + fault.fromMs, originMs + (fault.untilMs ?? Infinity)];
      const { kind, nodes } = fault;
      faults.push({ ...fault, fromMs, untilMs });
      const change = (node: number, effect: (node: number) => void) => () => {
        effect(node);
        if (kind !== 'crash') annotate({ kind, node, atMs: nowMs() });
      };
      for (const node of nodes) {
        agenda.push(
          { atMs: fromMs, action: change(node, effects[kind].begin) },
          { atMs: untilMs, action: change(node, effects[kind].end) },
        );
      }
    }
  }

  function tick(): void {
    history.sort(byTime);
    planFaultsIfReady();
    const timeMs = nowMs();
    const { due = [], later = [] } = Object.groupBy(agenda, ({ atMs }) => (atMs <= timeMs ? 'due' : 'later'));
    agenda = later;
    for (const { action } of due.sort(byTime)) action();
    if (isDone(history)) ended.resolve();
    else if (timeMs >= scenario.untilMs) ended.reject(new Error(`The run on processes is not done after ${scenario.untilMs} ms.`));
  }

  let timer: NodeJS.Timeout | undefined;
  try {
    const starts = await Promise.race([Promise.all(scenario.names.map((_, node) => launch(node))), ended.promise]);
    startMs = Date.now();
    planFaultsIfReady();
    for (const start of starts ?? []) start();
    timer = setInterval(tick, 5);
    await ended.promise;
    return [...history];
  } finally {
    clearInterval(timer);
    for (const child of children) kill(child);
  }
}

const byTime = (a: { atMs: number }, b: { atMs: number }) => a.atMs - b.atMs;
