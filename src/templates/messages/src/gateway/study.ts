// The workload and the measurements of the gateway: a polite and a greedy client share two services.

import { range, select } from '../counting.ts';
import { type Conditions, faultScript, noFaults } from '../faults.ts';
import type { Node, Receive, Scenario } from '../runtime/node.ts';
import { run, type Study } from '../study.ts';
import { gateway, greedyClient, type Limit, type Message, type Note, type Path, politeClient, routes, runGateway } from './gateway.ts';
import { boundedBy, oneAnswerPerRequest, peaks, politeClientAdmitted } from './laws.ts';

const names = ['gateway', 'polite', 'greedy', 'catalog', 'orders'];
const workMs = 30;

type Schedule = { atMs: number; path: Path }[];

const politeSchedule: Schedule = range(4).map((index) => ({ atMs: 60 + 170 * index, path: index === 0 ? '/orders' : '/catalog' }));
/** Begins shortly before the end of the first window. */
const burst = (count: number): Schedule => range(count).map((index) => ({ atMs: 150 + 5 * index, path: '/catalog' }));

function runClient(node: Node<Message, Note>, schedule: Schedule): Receive<Message> {
  for (const [index, { atMs, path }] of schedule.entries()) {
    const id = `${names[node.id]} #${index + 1}`;
    node.after(atMs, () => {
      node.note({ kind: 'requested', id, client: node.id, path });
      node.send(gateway, { kind: 'request', id, path });
    });
  }
  return () => {};
}

/** Serves one request at a time. */
function runService(node: Node<Message, Note>): Receive<Message> {
  let busyUntilMs = 0;
  return ({ id }) => {
    busyUntilMs = Math.max(busyUntilMs, node.nowMs()) + workMs;
    node.after(busyUntilMs - node.nowMs(), () => node.send(gateway, { kind: 'response', id, status: '200 OK' }));
  };
}

function describe(note: Note): string | undefined {
  if (note.kind === 'answered') return `answers ${note.id} with ${note.status}`;
  return note.kind === 'forwarded' ? `forwards ${note.id} to ${note.path}` : undefined;
}

function gatewayScenario(limit: Limit, burstSize: number, conditions: Conditions): Scenario<Message, Note> {
  function program(node: Node<Message, Note>) {
    if (node.id === gateway) return runGateway(node, limit);
    if (node.id === politeClient) return runClient(node, politeSchedule);
    return node.id === greedyClient ? runClient(node, burst(burstSize)) : runService(node);
  }
  const label = (message: Message) => (message.kind === 'request' ? message.path : message.status);
  return { ...conditions, names, program, describe, label, untilMs: 3000 };
}

export function studyGateway(limit: Limit): Study<Message, Note> {
  const laws = [oneAnswerPerRequest, politeClientAdmitted, boundedBy(limit.bound)];
  // Only the services fail. The gateway keeps its state in memory.
  const trial = (seed: number) => gatewayScenario(limit, 45, faultScript(seed, ['crash', 'pause', 'partition'], Object.values(routes)));
  const story = (seed: number) => gatewayScenario(limit, 14, noFaults(seed));

  function measure(seeds: readonly number[]) {
    const { kind, max, formula } = limit.bound;
    const isBounded = max < Infinity;
    const peak = Math.max(...seeds.map((seed) => peaks[kind].find(run(trial(seed), laws))));
    const answers = select(run({ ...trial(seeds[0]), faults: [] }, laws), 'answered').filter(({ client }) => client === politeClient);
    const timeouts = answers.filter(({ status }) => status === '504 Gateway Timeout');
    return [
      { quantity: peaks[kind].quantity, measured: peak, expected: isBounded ? `≤ ${formula} = ${max}` : 'unbounded' },
      { quantity: 'timeouts of the polite client', measured: `${timeouts.length} of ${answers.length}`, expected: isBounded ? '0' : '> 0' },
    ];
  }

  return { name: limit.name, lesson: limit.lesson, topic: 'gateway', laws, story, trial, measure };
}
