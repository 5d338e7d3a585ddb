// Each protocol of Connect over both versions of HTTP. The request /order makes the calls, and the last line has the codes that they got.

import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import { create, createFileRegistry } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { connectNodeAdapter, createConnectTransport, createGrpcTransport, createGrpcWebTransport } from '@connectrpc/connect-node';

const types = { inputType: '.shop.v1.Item', outputType: '.shop.v1.Item' };
const method = [...['Reserve', 'Crash', 'Find'].map((name) => ({ name, ...types })), { name: 'Watch', serverStreaming: true, ...types }];
const file = {
  name: 'shop.proto',
  package: 'shop.v1',
  syntax: 'proto3',
  messageType: [{ name: 'Item' }],
  service: [{ name: 'Stock', method }],
};
const stock = createFileRegistry(create(FileDescriptorProtoSchema, file), () => undefined).getService('shop.v1.Stock');
const handlers = {
  reserve: async () => ({}),
  async crash() {
    throw new RangeError('no shelf');
  },
  find: () => Promise.reject(new ConnectError(['hu', 'sh'].join(''), Code.NotFound)),
  async *watch() {
    yield {};
    throw new ConnectError('gone', Code.Unavailable);
  },
};

async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}
const adapter = connectNodeAdapter({ routes: (router) => router.service(stock, handlers) });
const overHttp1 = { httpVersion: '1.1', baseUrl: await listen(http.createServer(adapter)) };
const overHttp2 = { httpVersion: '2', baseUrl: await listen(http2.createServer(adapter)) };
const transports = [
  createConnectTransport(overHttp1),
  createGrpcWebTransport(overHttp1),
  createConnectTransport(overHttp2),
  createGrpcTransport(overHttp2),
];

const codes = [];
async function order(_request, response) {
  for (const client of transports.map((transport) => createClient(stock, transport)))
    for (const call of [client.reserve, client.crash, client.find, (item) => Array.fromAsync(client.watch(item))])
      codes.push(
        await call({}).then(
          () => '',
          (error) => Code[error.code],
        ),
      );
  response.end();
}
await once(http.get(`${await listen(http.createServer(order))}/order`), 'response');
console.log(JSON.stringify(codes));
process.exit();
