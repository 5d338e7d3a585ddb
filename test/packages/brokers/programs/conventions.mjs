// A request that fails after a statement, a remote call and the send of a job.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import pg from 'pg';
import { PgBoss } from 'pg-boss';
import { host, ports } from './flows.mjs';

const database = { host, port: ports.postgres, user: 'postgres' };
const pool = new pg.Pool(database);
const boss = await new PgBoss({ ...database, supervise: false, schedule: false }).start();
await boss.createQueue('receipts');

const codecs = { requestSerialize: Buffer.from, responseSerialize: Buffer.from, requestDeserialize: String, responseDeserialize: String };
const service = { reserve: { path: '/Stock/Reserve', requestStream: false, responseStream: false, ...codecs } };
const stock = new grpc.Server();
stock.addService(service, { reserve: (_, done) => done(new RangeError('no stock')) });
const stockPort = await promisify(stock.bindAsync).call(stock, `${host}:0`, grpc.ServerCredentials.createInsecure());
const Stock = grpc.makeGenericClientConstructor(service, 'Stock');
const client = new Stock(`${host}:${stockPort}`, grpc.credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });

const server = createServer(async (_, response) => {
  await pool.query('select * from absent where name = $1', ['planted']).catch(() => {});
  await new Promise((resolve) => client.reserve('planted', resolve));
  await boss.send('receipts');
  response.writeHead(503).end();
});
await once(server.listen(0, host), 'listening');
await (await fetch(`http://${host}:${server.address().port}/orders/4711?for=planted`)).text();
process.exit();
