// Rolls back after a slow statement has failed. It reads single bytes, so the error always arrives before the end of its answer.

import { Socket } from 'node:net';
import pg from 'pg';

async function change(client) {
  await client.query('SELECT pg_sleep(10)');
}

const stream = new Socket({ onread: { buffer: Buffer.alloc(1), callback: (_length, bytes) => stream.emit('data', Buffer.from(bytes)) } });
const client = new pg.Client({ ...JSON.parse(process.env.SERVICES).postgres, stream });
await client.connect();
try {
  await client.query('BEGIN; SET LOCAL statement_timeout = 300');
  await change(client);
} catch {
  await client.query('ROLLBACK');
}
await client.end();
