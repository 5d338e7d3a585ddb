// Describes sends and their handlers by OpenTelemetry's conventions for messaging and RPC.

import type { Cause } from '../analysis/attribution/handoffs.ts';
import type { Observation } from '../model/facts/observations.ts';
import type { Send } from '../model/trace/handoffs.ts';
import { type Described, otlpSpanKinds } from './otlpCodes.ts';

type Handoff = Observation<'handoffSent' | 'handoffReceived'>;

/** The libraries whose system has another name in the conventions. */
const systems: ReadonlyMap<string, string> = new Map([
  ['amqplib', 'rabbitmq'],
  ['kafkajs', 'kafka'],
  ['sqs', 'aws.sqs'],
]);

export function describeSent({ fact, settled }: Send): Described {
  if (fact.handoff !== 'rpc') return describeMessage(fact, 'send', otlpSpanKinds.producer);
  return describeRpc(fact, [fact.channel, fact.name].filter(Boolean).join('/'), otlpSpanKinds.client, settled?.failure);
}

/** `name`, `detail`: of the activity; the latter is undefined if it has not ended. `causes`: at least one. */
export function describeHandler(name: string, detail: string | undefined, causes: readonly Cause[]): Described {
  const { received } = causes[0];
  if (received.handoff === 'rpc') return describeRpc(received, name, otlpSpanKinds.server, detail);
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
    'messaging.system.name': systemOf(fact),
    'messaging.destination.name': fact.channel,
    'messaging.operation.name': operation,
    'messaging.operation.type': operation,
  };
  return { name: `${operation} ${fact.channel}`, kind, attributes };
}

/** `failure`: empty after a success. Only gRPC's is a status code. */
function describeRpc(fact: Handoff, path: string, kind: number, failure: string | undefined): Described {
  const name = path.replace(/^\//, '');
  const system = systemOf(fact);
  const status = system === 'grpc' && failure !== undefined ? { 'rpc.status_code': failure || 'OK' } : undefined;
  return { name, kind, attributes: { 'rpc.system.name': system, 'rpc.method': name, ...status } };
}

function systemOf({ library }: Handoff): string {
  return systems.get(library.toLowerCase()) ?? library.toLowerCase().replaceAll(' ', '_');
}
