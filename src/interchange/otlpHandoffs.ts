// Describes sends and their handlers by OpenTelemetry's conventions for messaging and RPC.

import type { Cause } from '../analysis/attribution/handoffs.ts';
import type { Observation } from '../model/facts/observations.ts';
import type { Attributes } from './otlpCodes.ts';
import { otlpSpanKinds } from './otlpCodes.ts';

interface Described {
  readonly name: string;
  readonly kind: number;
  readonly attributes: Attributes;
}

type Handoff = Observation<'handoffSent' | 'handoffReceived'>;

/** The libraries whose system has another name in the conventions. */
const systems: ReadonlyMap<string, string> = new Map([
  ['amqplib', 'rabbitmq'],
  ['kafkajs', 'kafka'],
  ['sqs', 'aws_sqs'],
]);

export function describeSent(fact: Observation<'handoffSent'>): Described {
  if (fact.handoff === 'rpc') return describeCall(fact, [fact.channel, fact.name].filter(Boolean).join('/'), otlpSpanKinds.client);
  return describeMessage(fact, 'send', otlpSpanKinds.producer);
}

/** `name`: of the activity. `causes`: at least one. */
export function describeHandler(name: string, causes: readonly Cause[]): Described {
  const { received } = causes[0];
  if (received.handoff === 'rpc') return describeCall(received, name, otlpSpanKinds.server);
  const described = describeMessage(received, 'process', otlpSpanKinds.consumer);
  const attributes = {
    ...described.attributes,
    'trace_concurrency.activity': name,
    ...(causes.length > 1 && { 'messaging.batch.message_count': causes.length }),
    ...(received.attempt > 0 && { 'trace_concurrency.attempt': received.attempt }),
  };
  return { ...described, attributes };
}

function describeMessage(fact: Handoff, operation: 'send' | 'process', kind: number): Described {
  const attributes = {
    'messaging.system': systemOf(fact),
    'messaging.destination.name': fact.channel,
    'messaging.operation.name': operation,
    'messaging.operation.type': operation,
  };
  return { name: `${operation} ${fact.channel}`, kind, attributes };
}

function describeCall(fact: Handoff, path: string, kind: number): Described {
  const name = path.replace(/^\//, '');
  const slash = name.lastIndexOf('/');
  const service = slash < 0 ? {} : { 'rpc.service': name.slice(0, slash) };
  return { name, kind, attributes: { 'rpc.system': systemOf(fact), ...service, 'rpc.method': name.slice(slash + 1) } };
}

function systemOf({ library }: Handoff): string {
  return systems.get(library.toLowerCase()) ?? library.toLowerCase().replaceAll(' ', '_');
}
