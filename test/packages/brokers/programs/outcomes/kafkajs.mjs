// The verdicts are from the events of the consumers, against the mock of librdkafka.

import kafkajs from 'kafkajs';
import { each, host, ports, report, sendCases, verdictsOf } from './cases.mjs';

const kafka = new kafkajs.Kafka({ brokers: [`${host}:${ports.kafka}`], logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: 30_000 });
const handlers = {
  success: { eachMessage: async () => {} },
  error: { eachMessage: async () => attempts.error === 1 && Promise.reject(new Error('busy')) },
  final: { eachMessage: () => Promise.reject(new kafkajs.KafkaJSNonRetriableError('no')) },
  batch: { eachBatch: async () => attempts.batch === 1 && Promise.reject(new Error('busy')) },
};
const attempts = {};
const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
await producer.connect();
await sendCases(each(Object.keys(handlers), (topic) => producer.send({ topic, messages: [{ value: topic }] })));

async function consume(topic) {
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  const { promise, resolve } = Promise.withResolvers();
  consumer.on(consumer.events.START_BATCH_PROCESS, () => (attempts[topic] = (attempts[topic] ?? 0) + 1));
  consumer.on(consumer.events.END_BATCH_PROCESS, () => resolve(true));
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || resolve(false));
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run(handlers[topic]);
  const hasSucceeded = await promise;
  return [topic, verdictsOf(attempts[topic], hasSucceeded)];
}
report(Object.fromEntries(await Promise.all(Object.keys(handlers).map(consume))));
