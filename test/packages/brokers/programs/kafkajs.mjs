// KafkaJS with gzip. One group takes single messages, and another one batches.

import kafkajs from 'kafkajs';
import { finished, host, isWorker, payloadOf, ports, ready, startWorker, takeOrders, work } from './flows.mjs';

const kafka = new kafkajs.Kafka({ brokers: [`${host}:${ports.kafka}`], logLevel: kafkajs.logLevel.NOTHING, connectionTimeout: 30_000 });
async function handle(message) {
  await work(Number(message.headers.order));
  finished();
}
async function consume(groupId, handlers) {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ partitionsConsumedConcurrently: 3, ...handlers });
}
if (isWorker) {
  await Promise.all([
    consume('single', { eachMessage: ({ message }) => handle(message) }),
    consume('batches', { eachBatch: ({ batch }) => Promise.all(batch.messages.map(handle)) }),
  ]);
  ready();
} else {
  const worker = await startWorker(200);
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  await takeOrders(async (order) => {
    const messages = [{ value: payloadOf(order), headers: { order: `${order}` } }];
    await producer.send({ topic: 'orders', compression: kafkajs.CompressionTypes.GZIP, messages }); // sends
  });
  await worker.end();
}
