// The verdicts are from the statuses that the client gets.

import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { each, host, report, sendCases } from './cases.mjs';

const encode = (text) => Buffer.from(text);
const codecs = { requestSerialize: encode, responseSerialize: encode, requestDeserialize: String, responseDeserialize: String };
const service = { ask: { path: '/Cases/Ask', requestStream: false, responseStream: false, ...codecs } };
const handlers = {
  success: (done) => done(null, 'yes'),
  error: (done) => done(new Error('no')),
  unstorable: (done) => done(null, 1),
};
const server = new grpc.Server();
server.addService(service, { ask: ({ request }, done) => handlers[request](done) });
const port = await promisify(server.bindAsync).call(server, `${host}:0`, grpc.ServerCredentials.createInsecure());
const Client = grpc.makeGenericClientConstructor(service, 'Cases');
const client = new Client(`${host}:${port}`, grpc.credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });
const ask = (name) => new Promise((resolve) => client.ask(name, (error) => resolve([error ? 'failed' : 'succeeded'])));
report(await sendCases(each(Object.keys(handlers), ask)));
