// Each test fails because of a field that another call has written. The last one has only signals between its calls.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

class Client {
  socket = { write() {} };
  write(text) {
    this.socket.write(text);
  }
  async send(text) {
    await sleep(200);
    this.write(text);
  }
  close() {
    this.socket = null;
  }
}

test('sends after close', async () => {
  const client = new Client();
  setTimeout(() => client.close(), 1);
  await client.send('hello');
});

const sessions = new Map();
async function request(session) {
  await sleep(1);
  return sessions.get(session);
}
async function requestAs(user) {
  sessions.set('a secret key', user);
  return await request('a secret key');
}

test('overwrites an entry', async () => {
  assert.deepEqual(await Promise.all([requestAs('ann'), requestAs('bob')]), ['ann', 'bob']);
});

let status = 'new';
let peak = 0;
async function work(delay) {
  await sleep(delay);
  peak = Math.max(peak, delay);
  return status;
}

test('signals', async () => {
  setTimeout(() => {
    status = 'ready';
  }, 1);
  assert.deepEqual(await Promise.all([work(100), work(200)]), []);
});
