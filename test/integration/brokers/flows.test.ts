// Traces each described library against its real server, with 50 flows in flight. Kafka and SQS have only mocks.

import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { ownerAt } from '../../../src/analysis/attribution/owners.ts';
import { describeCutSearches } from '../../../src/analysis/cutSearches.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { noteUncheckedCommands } from '../../../src/analysis/rules/read-await-write/uncheckedCommands.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode, transportCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { type BrokerName, Brokers, hasBrokers } from '../../support/brokerServers.ts';
import { type Handled, lineOfSend, printed, scoreFlows } from '../../support/scoreFlows.ts';

interface Case {
  readonly server?: BrokerName;
  readonly activity: string;
  /** How many lines `got` it prints. */
  readonly count: number;
  /** Whether the message of an order has an id. By default, all have. */
  hasId?(order: number): boolean;
  /** Those of the order 7, if one of its handlers does not succeed. */
  readonly outcomes?: readonly string[];
  readonly errors?: number;
  readonly expiries?: number;
  check?(trace: Trace, handled: readonly Handled[]): void;
}

const brokers = new Brokers();
const folder = join(root, 'test/packages/brokers/programs');

const cases: Record<string, Case> = {
  bullmq: {
    server: 'redis',
    activity: 'payments/charge',
    count: 101,
    outcomes: ['retried', 'succeeded'],
    errors: 1,
    check: expectNoUnreadScript,
  },
  bull: {
    server: 'redis',
    activity: 'payments/charge',
    count: 101,
    outcomes: ['retried', 'succeeded'],
    expiries: 1,
    check: expectNoUnreadScript,
  },
  pgBoss: { server: 'postgres', activity: 'payments', count: 100, hasId: (order) => order % 5 !== 0 },
  graphileWorker: { server: 'postgres', activity: 'charge', count: 100, outcomes: ['failed'], errors: 1 },
  nats: { server: 'nats', activity: 'shop.:id.paid', count: 200, hasId: () => false },
  jetStream: { server: 'nats', activity: 'orders.paid', count: 301, outcomes: ['retried', 'succeeded', 'succeeded', 'succeeded'] },
  amqplib: {
    server: 'rabbitMq',
    activity: 'mail',
    count: 101,
    hasId: (order) => order >= 100 && order % 10 === 0,
    outcomes: ['retried', 'succeeded'],
    check(trace) {
      const requests = new Set(printed(trace, 'order').map(({ owner }) => owner!.span));
      expect(ownersOfWrites(trace, transportCode.tcp).filter((span) => requests.has(span))).toEqual([]);
    },
  },
  kafkajs: { server: 'kafka', activity: 'orders', count: 200 },
  sqs: { server: 'sqs', activity: 'mail', count: 100 },
  grpc: {
    activity: 'Stock/Reserve',
    count: 100,
    outcomes: ['failed'],
    errors: 1,
    expiries: 1,
    check(trace, handled) {
      const failures = handled.filter(({ cause }) => cause!.send!.settled!.failure !== '');
      expect(failures.map(({ order, cause }) => `${order} ${cause!.send!.settled!.failure}`).sort()).toEqual([
        '7 DATA_LOSS',
        '8 CANCELLED',
      ]);
      expect([countOf(trace, 'request'), countOf(trace, 'outgoing')]).toEqual([100, 100]);
      const writers = new Set(ownersOfWrites(trace, transportCode.http2));
      expect(printed(trace, 'order').filter(({ owner }) => !writers.has(owner!.span))).toEqual([]);
    },
  },
  socketIo: { activity: 'order', count: 100, hasId: (order) => order >= 100, check: (trace) => expect(countOf(trace, 'event')).toBe(100) },
  piscina: { activity: 'resize', count: 100 },
  tinypool: { activity: 'resize', count: 100 },
  mqtt: { activity: 'orders/:id', count: 100, hasId: () => false, check: (trace) => expect(countOf(trace, 'event')).toBe(0) },
  webSockets: {
    activity: 'WS /rooms/:id',
    count: 100,
    check: ({ messages }) => expect(Array.from(messages.transport)).not.toContain(transportCode.broker),
  },
  mcp: { activity: 'check_stock', count: 100, outcomes: ['failed'], errors: 1 },
  mcpOfAiSdk: { activity: 'check_stock', count: 100, outcomes: ['failed'], errors: 1 },
};

function countOf({ spans }: Trace, kind: keyof typeof spanCode): number {
  return Array.from(spans.kind).filter((code) => code === spanCode[kind]).length;
}

function expectNoUnreadScript(trace: Trace): void {
  expect(trace.commands!.some(({ content }) => content?.shape.startsWith('EVALSHA'))).toBe(true);
  noteUncheckedCommands(trace);
  expect(describeCutSearches(trace).join()).not.toContain('EVAL');
}

function ownersOfWrites(trace: Trace, transport: number): readonly number[] {
  const { messages, events } = trace;
  const sends = Array.from(messages.send).filter((send, message) => send >= 0 && messages.transport[message] === transport);
  return sends.map((send) => ownerAt(trace, events.task[send], events.timeNs.at(send))?.span ?? -1);
}

async function recordCase(name: string, options: readonly string[]): Promise<Trace> {
  const env = await brokers.environmentWith(cases[name].server);
  const { code, stderr, trace } = await record([...options, `${name}.mjs`], { node: process.execPath, cwd: folder, env });
  expect(code, stderr).toBe(0);
  return loadTrace(trace).trace;
}

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  afterAll(() => brokers.stop());

  it.each(Object.keys(cases))('links each handler to its send, and none wrongly, with %s', async (name) => {
    const { activity, count, hasId = () => true, outcomes, errors = 0, expiries = 0, check } = cases[name];
    const trace = await recordCase(name, ['--level=full']);
    const handled = scoreFlows(trace);
    const ordersWhere = (isFaulty: (each: Handled) => boolean): readonly number[] => handled.filter(isFaulty).map(({ order }) => order);

    expect(handled).toHaveLength(count);
    expect(new Set(handled.map((each) => `${each.activity}, ${each.owner?.basis}`))).toEqual(new Set([`${activity}, recorded`]));
    expect(ordersWhere(({ link }) => link === 'wrong')).toEqual([]);
    expect(ordersWhere(({ order, link }) => hasId(order) && link !== 'recorded')).toEqual([]);
    expect(ordersWhere(({ order, link }) => order < 100 && link === 'unknown')).toEqual([]);
    const file = join(folder, `${name}.mjs`);
    expect(ordersWhere(({ order, cause }) => order < 100 && !lineOfSend(trace, cause, file).endsWith('// sends'))).toEqual([]);

    expect(ordersWhere(({ order, outcome }) => outcome !== 'succeeded' && (order !== 7 || outcomes === undefined))).toEqual([]);
    const ofUnlucky = handled.filter(({ order }) => order === 7).map(({ outcome }) => outcome);
    if (outcomes !== undefined) expect(ofUnlucky.sort()).toEqual(outcomes);
    expect(observationsOf(trace, 'handlerFailed')).toHaveLength(errors);
    expect(observationsOf(trace, 'handlerExpired')).toHaveLength(expiries);
    check?.(trace, handled);
  });

  it('links jobs by their ids at level watch', async () => {
    const handled = scoreFlows(await recordCase('bullmq', ['--level=watch']));
    expect(handled.map(({ link }) => link)).toEqual(Array(101).fill('recorded'));
  });

  it('links jobs if their library also has the probes of --deep', async () => {
    const handled = scoreFlows(await recordCase('bullmq', ['--level=full', '--deep']));
    expect(handled.map(({ link }) => link)).toEqual(Array(101).fill('recorded'));
  });
});
