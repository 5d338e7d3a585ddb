// gRPC. The first 50 calls wait for the connection. One call is refused, and its caller cancels another one.

import { once } from 'node:events';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { finished, host, isWorker, ready, startWorker, takeOrders, unlucky, work } from './flows.mjs';

const canceled = unlucky + 1;
const encode = (order) => Buffer.from(`${order}`);
const codecs = { requestSerialize: encode, responseSerialize: encode, requestDeserialize: Number, responseDeserialize: Number };
const service = { reserve: { path: '/shop.Stock/Reserve', requestStream: false, responseStream: false, ...codecs } };
if (isWorker) {
  const server = new grpc.Server();
  async function reserve(call, done) {
    const order = call.request - 1;
    if (order === canceled) {
      call.sendMetadata(new grpc.Metadata());
      await once(call, 'cancelled');
    }
    await work(order);
    done(order === unlucky ? Object.assign(new Error('no stock'), { code: grpc.status.DATA_LOSS }) : null, 1);
    finished();
  }
  server.addService(service, { reserve });
  ready(await promisify(server.bindAsync).call(server, `${host}:0`, grpc.ServerCredentials.createInsecure()));
} else {
  const worker = await startWorker();
  const Client = grpc.makeGenericClientConstructor(service, 'Stock');
  const client = new Client(`${host}:${worker.address}`, grpc.credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });
  await takeOrders(async (order) => {
    const { promise, resolve } = Promise.withResolvers();
    const call = client.reserve(order + 1, resolve); // sends
    if (order === canceled) call.on('metadata', () => call.cancel());
    await promise;
  });
  await worker.end();
}
