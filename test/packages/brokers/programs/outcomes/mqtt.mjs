// MQTT acknowledges a message whatever its listener does, so the verdicts are from the listener's own promise.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { Aedes } from 'aedes';
import { connectAsync } from 'mqtt';
import { each, host, report, sendCases, until } from './cases.mjs';

const server = createServer((await Aedes.createBroker()).handle).listen(0, host);
await once(server, 'listening');
const client = await connectAsync(`mqtt://${host}:${server.address().port}`);
const verdicts = {};

async function handle(name) {
  await null;
  if (name === 'error') throw new Error('no');
}
client.on('message', (name) =>
  handle(name).then(
    () => (verdicts[name] = ['succeeded']),
    () => (verdicts[name] = ['failed']),
  ),
);
await client.subscribeAsync('#', { qos: 1 });
await sendCases(each(['success', 'error'], (name) => client.publishAsync(name, name, { qos: 1 })));
await until(() => Object.keys(verdicts).length === 2);
report(verdicts);
