// The verdicts are from what RabbitMQ delivers again, and what it moves to the queue of dead letters.

import amqp from 'amqplib';
import { each, host, ports, report, sendCases, until, verdictsOf } from './cases.mjs';

const connection = await amqp.connect(`amqp://${host}:${ports.rabbitMq}`);
const deliveries = {};
const handlers = {
  success: (channel, message) => channel.ack(message),
  error: (channel, message) => (message.fields.redelivered ? channel.ack(message) : channel.nack(message)),
  final: (channel, message) => channel.reject(message, false),
  forgotten: (channel, message) => (message.fields.redelivered ? channel.ack(message) : void setImmediate(() => channel.recover())),
};
const sender = await connection.createChannel();
await sender.assertQueue('dead');
for (const [name, handler] of Object.entries(handlers)) {
  const channel = await connection.createChannel();
  await channel.assertQueue(name, { deadLetterExchange: '', deadLetterRoutingKey: 'dead' });
  await channel.consume(name, async (message) => {
    deliveries[name] = (deliveries[name] ?? 0) + 1;
    handler(channel, message);
  });
}
await sendCases(each(Object.keys(handlers), (name) => sender.sendToQueue(name, Buffer.from(name))));
let dead = false;
await until(async () => {
  dead ||= await sender.get('dead');
  return dead && deliveries.success && deliveries.error > 1 && deliveries.forgotten > 1;
});
report(Object.fromEntries(Object.entries(deliveries).map(([name, count]) => [name, verdictsOf(count, `${dead.content}` !== name)])));
