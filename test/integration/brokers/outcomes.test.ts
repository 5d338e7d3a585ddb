// Compares the outcome of each attempt with the verdict that its library or its server reports. Kafka and SQS have only mocks.

import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { outcomeOfAttempt } from '../../../src/analysis/attribution/attempts.ts';
import { causesOfActivity, handlersOfSend, sendsOfActivity } from '../../../src/analysis/attribution/handoffs.ts';
import { extentOfFlow } from '../../../src/analysis/flows/flows.ts';
import { whyNoHandler } from '../../../src/analysis/flows/openParts.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Send } from '../../../src/model/trace/handoffs.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { type BrokerName, Brokers, hasBrokers } from '../../support/brokerServers.ts';

interface Library {
  readonly server?: BrokerName;
  /** By case: its attempts. They show that the program has reached each situation. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
  readonly expiries?: number;
  check?(trace: Trace, sendsOf: (name: string) => readonly Send[]): void;
}

const success = ['succeeded'];
const recovery = ['retried', 'succeeded'];
const failure = ['failed'];
const exhaustion = ['retried', 'failed'];
const common = { success, error: recovery, final: failure };

const libraries: Record<string, Library> = {
  bullmq: {
    server: 'redis',
    cases: {
      ...common,
      unstorable: exhaustion,
      expiry: recovery,
      postponed: ['skipped', 'succeeded'],
      manual: failure,
      completed: success,
      parent: failure,
      replaced: [],
      replacing: success,
      twice: success,
    },
    check(trace, sendsOf) {
      expectReplaced(trace, sendsOf);
      expectDropped(trace, sendsOf);
    },
  },
  bull: { server: 'redis', cases: { ...common, unstorable: exhaustion, expiry: failure, unhandled: exhaustion }, expiries: 1 },
  pgBoss: {
    server: 'postgres',
    cases: {
      ...common,
      ...{ expiry: failure, manual: failure, committed: success, aborted: failure },
      ...{ completed: success, ownDatabase: success, rolledBack: failure },
      ...{ kept: success, dropped: failure, repeated: recovery, flow: success, upsert: success, twice: success },
    },
    expiries: 1,
    check(trace, sendsOf) {
      expectDropped(trace, sendsOf);
      expect(sendsOf('success')[0].fact.delayNs).toBe(1e9);
      expect(sendsOf('flow').map(({ fact }) => fact.waitsForOthers)).toEqual([false, true]);
    },
  },
  graphileWorker: {
    server: 'postgres',
    cases: { ...common, batch: success, partial: failure, replaced: [], replacing: success },
    check: expectReplaced,
  },
  sqs: {
    server: 'sqs',
    cases: { success, error: recovery, ignored: ['retried'], expiry: ['retried'], kept: success, left: ['retried'] },
    expiries: 1,
  },
  jetStream: { server: 'nats', cases: { ...common, confirmed: success, exhausted: exhaustion, expiry: recovery } },
  natsServices: { server: 'nats', cases: { success, error: failure, late: failure, thrown: failure, looped: failure } },
  amqplib: { server: 'rabbitMq', cases: { ...common, forgotten: recovery } },
  kafkajs: { server: 'kafka', cases: { ...common, batch: recovery } },
  piscina: { cases: { success, error: failure, unstorable: failure } },
  tinypool: {
    cases: { success, error: failure, unstorable: failure, aborted: [] },
    check: (trace, sendsOf) => expect(whyNoHandler(trace, sendsOf('aborted')[0])).toBe('failed'),
  },
  mqtt: { cases: { success, error: failure } },
  grpc: { cases: { success, error: failure, unstorable: failure } },
  mcp: {
    cases: { success, twin: success, error: failure, reported: failure },
    check(trace, sendsOf) {
      const handlers = ['success', 'twin'].flatMap((name) => handlersOfSend(trace, sendsOf(name)[0]));
      expect(handlers.map((span) => causesOfActivity(trace, span)[0].basis)).toEqual(['recorded', 'recorded']);
    },
  },
};

function expectDropped(trace: Trace, sendsOf: (name: string) => readonly Send[]): void {
  expect(sendsOf('twice').map((send) => whyNoHandler(trace, send))).toEqual([null, 'dropped']);
}

function expectReplaced(trace: Trace, sendsOf: (name: string) => readonly Send[]): void {
  expect(whyNoHandler(trace, sendsOf('replaced')[0])).toBe('replaced');
}

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  const brokers = new Brokers();
  afterAll(() => brokers.stop());

  it.each(Object.keys(libraries))('each attempt and its flow have the outcome that %s reports', async (library) => {
    const { server, cases, expiries = 0, check } = libraries[library];
    const cwd = join(root, 'test/packages/brokers/programs/outcomes');
    const env = await brokers.environmentWith(server);
    const ending = await record(['--level=full', `${library}.mjs`], { node: process.execPath, cwd, env });
    expect(ending.code, ending.stderr).toBe(0);
    const verdicts = JSON.parse(ending.stdout.trim().split('\n').at(-1)!);
    expect(verdicts).toEqual(cases);

    const { trace } = loadTrace(ending.trace);
    const requestOf = (name: string) => activitiesOf(trace)[0].find((span) => trace.strings[trace.spans.name[span]] === `GET /${name}`)!;
    const sendsOf = (name: string) => sendsOfActivity(trace, requestOf(name));
    const attemptsOf = ([send]: readonly Send[]) =>
      handlersOfSend(trace, send).map((span) => outcomeOfAttempt(trace, span, (cause) => cause.send === send));
    const names = Object.keys(cases);
    expect(Object.fromEntries(names.map((name) => [name, attemptsOf(sendsOf(name))]))).toEqual(verdicts);
    expect(names.filter((name) => extentOfFlow(trace, requestOf(name)).hasFailed)).toEqual(
      names.filter((name) => verdicts[name].includes('failed')),
    );
    expect(observationsOf(trace, 'handlerExpired')).toHaveLength(expiries);
    check?.(trace, sendsOf);
  });
});
