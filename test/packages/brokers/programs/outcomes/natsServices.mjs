// The verdicts are from the headers of the responses.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { ServiceError, Svcm } from '@nats-io/services';
import { connect } from '@nats-io/transport-node';
import { each, host, ports, report, sendCases } from './cases.mjs';

const connection = await connect({ servers: `${host}:${ports.nats}` });
const service = await new Svcm(connection).add({ name: 'cases', version: '1.0.0' });
const handlers = {
  success: (_, message) => nextTurn().then(() => message.respond()),
  error: (_, message) => nextTurn().then(() => message.respondError(503, 'no')),
  late: (_, message) => void setImmediate(() => message.respondError(500, 'no')),
  thrown: () => JSON.parse('{'),
};
for (const [name, handler] of Object.entries(handlers)) service.addEndpoint(name, handler);
async function loop() {
  for await (const message of service.addEndpoint('looped')) message.respondError(500, 'no');
}
loop();

async function ask(name) {
  const response = await connection.request(name, name, { timeout: 60_000 });
  return [ServiceError.isServiceError(response) ? 'failed' : 'succeeded'];
}
report(await sendCases(each([...Object.keys(handlers), 'looped'], ask)));
