// The process of one node.

import { trace } from './annotations.ts';
import { createMachine, type Input } from './machine.ts';
import { type Event, loadScenario } from './node.ts';

type Boot = Readonly<{ kind: 'boot'; node: number; startMs: number; disk: Map<string, unknown>; isPaused: boolean }>;
export type Order = Boot | { readonly kind: 'pause' } | { readonly kind: 'resume' } | Input<unknown>;

/** All effects of one input. As in the simulation, a crash can't separate them. */
export interface Report<Message, Note> {
  readonly events: Event<Message, Note>[];
  readonly saved: [key: string, value: unknown][];
}

trace.publish({ node: process.argv[2] });
const scenario = await loadScenario(JSON.parse(process.argv[3]));

function boot({ node, startMs, disk, isPaused }: Boot): void {
  /** Messages and timers wait here during a pause. SIGSTOP would do the same, but Windows doesn't have it. */
  const waiting: Input<unknown>[] = [];
  let report: Report<unknown, unknown>;
  let nowMs = 0;
  function set(key: string, value: unknown): void {
    disk.set(key, value);
    report.saved.push([key, value]);
  }
  const handle = createMachine(node, scenario, {
    disk: { get: (key) => disk.get(key), set },
    nowMs: () => nowMs,
    record: (event) => report.events.push(event),
    schedule: (delayMs, input) => setTimeout(obey, delayMs, input),
  });
  function step(input: Input<unknown>): void {
    [report, nowMs] = [{ events: [], saved: [] }, Date.now() - startMs];
    handle(input);
    if (report.events.length > 0) process.send!(report);
  }
  function obey(order: Exclude<Order, Boot>): void {
    if (order.kind === 'pause' || order.kind === 'resume') isPaused = order.kind === 'pause';
    else waiting.push(order);
    if (!isPaused) for (const input of waiting.splice(0)) step(input);
  }
  process.on('message', obey);
  obey({ kind: 'start' });
}

process.once('message', boot).on('disconnect', () => process.exit());
process.send!('ready');
