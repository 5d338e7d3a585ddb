// A server with the SDK of OpenTelemetry from the folder in the argument, and its client. Prints the trace id of each named request as JSON.
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const require = createRequire(`${process.argv[2]}/`);
const { NodeSDK } = require('@opentelemetry/sdk-node');
const { HttpInstrumentation } = require('@opentelemetry/instrumentation-http');

const ids = {};
const onEnd = (span) => Object.assign(ids, { [`GET ${span.attributes['url.path']}`]: span.spanContext().traceId });
new NodeSDK({
  autoDetectResources: false,
  metricReaders: [],
  logRecordProcessors: [],
  spanProcessors: [{ onStart() {}, onEnd }],
  instrumentations: [new HttpInstrumentation({ disableOutgoingRequestInstrumentation: true })],
}).start();

const http = require('node:http');
const waiting = Promise.withResolvers();
const server = http.createServer(async ({ url }, response) => {
  if (url === '/wait') return waiting.resolve(response);
  if (url === '/release') (await waiting.promise).end();
  if (url === '/slow') await sleep(150);
  response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');

async function get(path) {
  const [response] = await once(http.get({ host: '127.0.0.1', port: server.address().port, path }), 'response');
  await once(response.resume(), 'end');
}

await Promise.all([get('/wait'), get('/release')]);
// Uses up the budget of requests.
for (let round = 0; round < 500; round++) await Promise.all(Array.from({ length: 30 }, () => get('/load')));
await Promise.all([...Array.from({ length: 30 }, () => get('/load')), get('/slow')]);
server.close();
console.log(JSON.stringify(ids));
