// The verdicts are from the events of sqs-consumer, against a mock with made-up keys. After an error, the mock delivers a message again.

import { once } from 'node:events';
import { SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
import { Consumer } from 'sqs-consumer';
import { each, host, ports, report, sendCases, until } from './cases.mjs';

Object.assign(process.env, { AWS_EC2_METADATA_DISABLED: 'true', AWS_CONFIG_FILE: '/dev/null', AWS_SHARED_CREDENTIALS_FILE: '/dev/null' });
const endpoint = `http://${host}:${ports.sqs}`;
const sqs = new SQSClient({ endpoint, region: 'local', defaultsMode: 'standard', credentials: { accessKeyId: 'a', secretAccessKey: 'b' } });
const queueOf = { success: 'single', error: 'single', ignored: 'single', expiry: 'timed', kept: 'batch', left: 'batch' };
const verdicts = Object.fromEntries(Object.keys(queueOf).map((name) => [name, []]));
const urlOf = (queue) => `${endpoint}/1/${queue}`;
await sendCases(
  each(Object.keys(queueOf), (name) => sqs.send(new SendMessageCommand({ QueueUrl: urlOf(queueOf[name]), MessageBody: name }))),
);

async function handleMessage(message) {
  if (message.Body === 'error' && verdicts.error.length === 1) throw new Error('busy');
  return message.Body === 'ignored' ? undefined : message;
}
const options = {
  single: { handleMessage, terminateVisibilityTimeout: true },
  timed: { handleMessageTimeout: 20, handleMessage: (message) => once(consumers[1], 'timeout_error').then(() => message) },
  batch: { batchSize: 2, handleMessageBatch: async (messages) => messages.filter(({ Body }) => Body === 'kept') },
};
const consumers = Object.entries(options).map(([queue, own]) => Consumer.create({ sqs, queueUrl: urlOf(queue), ...own }));
const drained = new Set();
for (const consumer of consumers) {
  consumer.on('message_received', ({ Body }) => verdicts[Body].push('retried'));
  consumer.on('message_processed', ({ Body }) => verdicts[Body].splice(-1, 1, 'succeeded'));
  consumer.on('empty', () => drained.add(consumer));
  consumer.start();
}
await until(() => drained.size === consumers.length);
report(verdicts);
