// A unary call and a stream of gRPC.
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { credentials } from './certificate.mjs';

const [write, read] = [(value) => Buffer.from(JSON.stringify(value)), (bytes) => JSON.parse(bytes)];
const codecs = { requestSerialize: write, requestDeserialize: read, responseSerialize: write, responseDeserialize: read };
const service = {
  get: { path: '/shop.Stock/Get', requestStream: false, responseStream: false, ...codecs },
  watch: { path: '/shop.Stock/Watch', requestStream: true, responseStream: true, ...codecs },
};
const server = new grpc.Server();
server.addService(service, {
  get: ({ request }, answer) => answer(null, request),
  watch: (call) => call.on('data', (item) => call.write(item)).on('end', () => call.end()),
});
const pairs = credentials && [{ private_key: Buffer.from(credentials.key), cert_chain: Buffer.from(credentials.cert) }];
const serving = pairs ? grpc.ServerCredentials.createSsl(null, pairs) : grpc.ServerCredentials.createInsecure();
const port = await promisify(server.bindAsync).call(server, '127.0.0.1:0', serving);

const calling = pairs ? grpc.credentials.createSsl(null, null, null, { rejectUnauthorized: false }) : grpc.credentials.createInsecure();
const options = { 'grpc.ssl_target_name_override': 'localhost', 'grpc.enable_http_proxy': 0 };
const client = new (grpc.makeGenericClientConstructor(service, 'Stock'))(`127.0.0.1:${port}`, calling, options);
await promisify(client.get).call(client, { type: 'hunter' });
const call = client.watch();
let left = 3;
call.write({ type: 'hunter' });
for await (const item of call) --left > 0 ? call.write(item) : call.end();
client.close();
server.forceShutdown();
