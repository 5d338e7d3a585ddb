// SQS against a mock, with a fixed endpoint and made-up keys. A loop of the user reads one queue, and sqs-consumer another one.

import { ReceiveMessageCommand, SendMessageBatchCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
import { Consumer } from 'sqs-consumer';
import { finished, host, isWorker, ports, ready, startWorker, takeOrders, work } from './flows.mjs';

Object.assign(process.env, { AWS_EC2_METADATA_DISABLED: 'true', AWS_CONFIG_FILE: '/dev/null', AWS_SHARED_CREDENTIALS_FILE: '/dev/null' });
const endpoint = `http://${host}:${ports.sqs}`;
const sqs = new SQSClient({ endpoint, region: 'local', defaultsMode: 'standard', credentials: { accessKeyId: 'a', secretAccessKey: 'b' } });
const polled = `${endpoint}/1/mail`;
const consumed = `${endpoint}/2/mail`;
async function handle(message) {
  await work(Number(message.Body));
  return message;
}
if (isWorker) {
  Consumer.create({ sqs, queueUrl: consumed, batchSize: 10, handleMessage: handle }).on('message_processed', finished).start();
  ready();
  for (;;) {
    const { Messages = [] } = await sqs.send(new ReceiveMessageCommand({ QueueUrl: polled, MaxNumberOfMessages: 10 }));
    await Promise.all(Messages.map(handle));
    Messages.forEach(finished);
  }
} else {
  const worker = await startWorker();
  await takeOrders(async (order) => {
    const MessageBody = `${order}`;
    if (order % 2 === 0)
      await sqs.send(new SendMessageCommand({ QueueUrl: polled, MessageBody })); // sends
    else await sqs.send(new SendMessageBatchCommand({ QueueUrl: consumed, Entries: [{ Id: 'a', MessageBody }] })); // sends
  });
  await worker.end();
}
