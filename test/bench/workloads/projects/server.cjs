// Node-RED with a flow that answers `GET /` from a file. It prints its port, and ends after `GET /stop`.
const { mkdirSync, writeFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { join } = require('node:path');
const express = require('express');
const RED = require('node-red');

const userDir = process.env.OUTPUT;
const orders = Array.from({ length: 10 }, (_, id) => ({ id, item: `item ${id}`, price: 3 + id, count: 1 + (id % 3) }));
const total = { t: 'set', p: 'total', pt: 'msg', to: '$sum(payload.(price * count))', tot: 'jsonata' };
const steps = [
  { type: 'http in', url: '/', method: 'get' },
  { type: 'file in', filename: join(userDir, 'orders.json'), filenameType: 'str', format: 'utf8' },
  { type: 'json', property: 'payload' },
  { type: 'function', func: 'msg.payload = msg.payload.filter((order) => order.count > 1); return msg;', outputs: 1 },
  { type: 'change', rules: [total] },
  { type: 'template', field: 'payload', template: '<ul>{{#payload}}<li>{{count}} of {{item}}{{/payload}}</ul>Total: {{total}}' },
  { type: 'http response' },
];
const nodes = steps.map((step, at) => ({ ...step, id: `step${at}`, z: 'shop', wires: at + 1 < steps.length ? [[`step${at + 1}`]] : [] }));
mkdirSync(userDir, { recursive: true });
writeFileSync(join(userDir, 'orders.json'), JSON.stringify(orders));
writeFileSync(join(userDir, 'flows.json'), JSON.stringify([{ id: 'shop', type: 'tab' }, ...nodes]));

const app = express();
const server = createServer(app);
RED.init(server, {
  userDir,
  flowFile: 'flows.json',
  credentialSecret: false,
  httpAdminRoot: '/admin',
  httpNodeRoot: '/',
  telemetry: { enabled: false, updateNotification: false },
  externalModules: { autoInstall: false, palette: { allowInstall: false }, modules: { allowInstall: false } },
  logging: { console: { level: 'error' } },
});
app.get('/stop', async (_request, response) => {
  await RED.stop();
  response.set('Connection', 'close').end();
  server.close();
});
app.use(RED.httpNode);
RED.events.once('flows:started', () => server.listen(0, '127.0.0.1', () => console.log(String(server.address().port))));
RED.start();
// It must not outlive a benchmark that has failed.
setTimeout(() => process.exit(1), 300_000).unref();
