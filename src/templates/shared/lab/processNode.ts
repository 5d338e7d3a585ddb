// The process of one node.

import { trace } from './annotations.ts';
import { createMachine, type Input } from './machine.ts';
import { type Event, loadScenario } from './node.ts';

type Boot = { readonly kind: 'boot'; readonly node: number; readonly startMs: number; readonly disk: Map<string, unknown> };
export type Order = Boot | Input<unknown>;

/** All effects of one input. As in the simulation, a crash can't separate them. */
export interface Report<Message, Note> {
  readonly events: Event<Message, Note>[];
  readonly saved: [key: string, value: unknown][];
}

trace.publish({ node: process.argv[2] });
const scenario = await loadScenario(JSON.parse(process.argv[3]));

function boot({ node, startMs, disk }: Boot): void {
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
    schedule: (delayMs, input) => setTimeout(step, delayMs, input),
  });
  function step(input: Input<unknown>): void {
    [report, nowMs] = [{ events: [], saved: [] }, Date.now() - startMs];
    handle(input);
    if (report.events.length > 0) process.send!(report);
  }
  process.on('message', step);
  step({ kind: 'start' });
}

process.once('message', boot).on('disconnect', () => process.exit());
process.send!('ready');
