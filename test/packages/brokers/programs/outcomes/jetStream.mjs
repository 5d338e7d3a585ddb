// The verdicts are from the deliveries and the advisories of the server.

import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { each, host, ports, report, sendCases, until, verdictsOf } from './cases.mjs';

const connection = await connect({ servers: `${host}:${ports.nats}` });
const client = jetstream(connection);
const manager = await jetstreamManager(connection);
const handlers = {
  success: async (message) => message.ack(),
  confirmed: (message) => message.ackAck(),
  error: (message) => void setImmediate(() => (message.redelivered ? message.ack() : message.nak())),
  exhausted: async (message) => message.nak(),
  final: async (message) => message.term(),
  expiry: async (message) => message.redelivered && message.ack(),
};
const names = Object.keys(handlers);
const ends = {};
const noteEnd = (hasSucceeded) => (_, advisory) => {
  const { consumer, deliveries } = advisory.json();
  ends[consumer] = verdictsOf(deliveries, hasSucceeded);
};
connection.subscribe('$JS.EVENT.METRIC.CONSUMER.ACK.>', { callback: noteEnd(true) });
for (const kind of ['MAX_DELIVERIES', 'MSG_TERMINATED'])
  connection.subscribe(`$JS.EVENT.ADVISORY.CONSUMER.${kind}.>`, { callback: noteEnd(false) });

await manager.streams.add({ name: 'CASES', subjects: ['cases.*'], storage: 'memory' });
for (const name of names) {
  const limits = { max_deliver: name === 'expiry' ? -1 : 2, ack_wait: name === 'expiry' ? 1e9 : 600e9 };
  await manager.consumers.add('CASES', {
    durable_name: name,
    filter_subject: `cases.${name}`,
    ack_policy: 'explicit',
    sample_freq: '100',
    ...limits,
  });
  await (await client.consumers.get('CASES', name)).consume({ callback: handlers[name] });
}
await sendCases(each(names, (name) => client.publish(`cases.${name}`, name, { timeout: 60_000 })));
await until(() => names.every((name) => name in ends));
await connection.flush();
report(ends);
