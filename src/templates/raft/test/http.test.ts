// The interface for clients: the same answers as from etcd 3.4, and a process that can be stopped.

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { findFreeAddresses } from './support/freeAddresses.ts';

const main = join(import.meta.dirname, '../src/main.ts');
const ids = ['a', 'b', 'c'];

class Cluster {
  readonly processes: readonly ChildProcess[];
  readonly #http: readonly string[];

  constructor(t: TestContext, peers: readonly string[], http: readonly string[]) {
    const folder = mkdtempSync(join(tmpdir(), 'raft-'));
    const members = peers.map((address, index) => `${ids[index]}=${address}`).join(',');
    this.#http = http;
    this.processes = peers.map((_, index) => {
      const id = ids[index]!;
      const options = ['--id', id, '--first-start', '--members', members, '--http', http[index]!, '--folder', join(folder, id)];
      return spawn(process.execPath, [main, ...options], { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    });
    t.after(async () => {
      for (const child of this.processes) child.kill('SIGKILL');
      await Promise.all(this.processes.map((child) => child.exitCode ?? child.signalCode ?? once(child, 'exit')));
      rmSync(folder, { recursive: true });
    });
  }

  addressOf(index: number): string {
    return this.#http[index]!;
  }

  async ask(
    index: number,
    path: string,
    body: string | object,
    headers: Record<string, string> = {},
  ): Promise<{ status: number; body: unknown }> {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const response = await fetch(`http://${this.#http[index]}${path}`, { method: 'POST', body: text, headers });
    return { status: response.status, body: JSON.parse(await response.text()) };
  }

  /** Like a client, it asks again while the servers are unavailable, as they are during an election. */
  async askUntilAvailable(...request: Parameters<Cluster['ask']>): ReturnType<Cluster['ask']> {
    for (; ; await sleep(50)) {
      const answer = await this.ask(...request);
      if (answer.status !== 503 && answer.status !== 504) return answer;
    }
  }

  /** Waits until a server knows its leader, and returns the leader's index. */
  async findLeader(index = 0): Promise<number> {
    for (;;) {
      assert.equal(this.processes[index]!.exitCode, null, 'The server has ended');
      const status = await this.ask(index, '/v3/maintenance/status', {}).catch(() => null);
      const leader = ids.indexOf((status?.body as { leader?: string } | undefined)?.leader ?? '');
      if (leader !== -1) return leader;
      await sleep(50);
    }
  }
}

async function start(t: TestContext, count: number): Promise<Cluster> {
  const addresses = await findFreeAddresses(2 * count);
  const cluster = new Cluster(t, addresses.slice(0, count), addresses.slice(count));
  // A server that has not heard of the leader yet refuses requests.
  for (const index of cluster.processes.keys()) await cluster.findLeader(index);
  return cluster;
}

test('answers are the same as those of etcd', async (t) => {
  const cluster = await start(t, 1);
  const header = (revision: number) => ({ member_id: 'a', revision: `${revision}`, raft_term: '1' });
  const foo = { key: 'Zm9v', create_revision: '2', mod_revision: '3', version: '2', value: 'YmFy' };
  const exchanges = [
    ['put', { key: 'Zm9v', value: 'YmFy' }, { header: header(2) }],
    ['put', { key: 'Zm9v', value: 'YmFy' }, { header: header(3) }],
    ['range', { key: 'Zm9v' }, { header: header(3), kvs: [foo], count: '1' }],
    ['range', { key: 'Zm9w' }, { header: header(3) }],
    ['range', { key: 'AA==', range_end: 'AA==', limit: 1 }, { header: header(3), kvs: [foo], count: '1' }],
    [
      'txn',
      {
        compare: [{ key: 'Zm9v', target: 'CREATE', createRevision: '2' }],
        success: [{ requestPut: { key: '/w==', value: '' } }, { request_range: { key: 'Zm9v' } }],
      },
      {
        header: header(4),
        succeeded: true,
        responses: [
          { response_put: { header: { revision: '4' } } },
          { response_range: { header: { revision: '4' }, kvs: [foo], count: '1' } },
        ],
      },
    ],
    ['txn', { compare: [{ key: 'Zm9v', target: 'VALUE', result: 'NOT_EQUAL', value: 'YmFy' }] }, { header: header(4) }],
    ['deleterange', { key: '/w==' }, { header: header(5), deleted: '1' }],
    ['txn', { compare: [{ key: 'Zg==', range_end: 'Zw==', result: 'GREATER', version: 0 }] }, { header: header(5), succeeded: true }],
    [
      'txn',
      { success: [{ requestRange: { key: 'Zg==' } }, { requestPut: { key: 'Zg==', value: null } }] },
      {
        header: header(6),
        succeeded: true,
        responses: [{ response_range: { header: { revision: '5' } } }, { response_put: { header: { revision: '6' } } }],
      },
    ],
  ] as const;
  for (const [operation, request, expected] of exchanges) {
    assert.deepEqual(await cluster.ask(0, `/v3/kv/${operation}`, request), { status: 200, body: expected });
  }
});

test('what is wrong or not supported is refused', async (t) => {
  const cluster = await start(t, 1);
  const refusals = [
    ['/v3/kv/put', { value: 'YmFy' }, 400, 'The key is missing'],
    ['/v3/kv/put', { key: 'Zm9v', value: 'hello world' }, 400, 'The field value is not valid Base64'],
    ['/v3/kv/put', { key: 'foo' }, 400, 'The field key is not valid Base64'],
    ['/v3/kv/deleterange', { key: 'Zm9v', limit: 1 }, 501, 'The field limit is not supported'],
    ['/v3/kv/txn', { compare: [{ version: 0 }] }, 400, 'The key is missing'],
    ['/v3/kv/txn', { failure: [{ requestPut: { key: 'Zm9v' } }, { requestPut: { key: 'Zm9v' } }] }, 400, /changed twice/],
    ['/v3/kv/txn', { success: [{ requestPut: { key: 'Zm9v' } }, { requestDeleteRange: { key: 'Zg==', rangeEnd: 'Zw==' } }] }, 400, /twice/],
    ['/v3/cluster/member/add', { ID: 'b', peerURLs: ['http://127.0.0.1:1'], isLearner: true }, 501, 'The field isLearner is not supported'],
    ['/v3/kv/put', '{"key":"Z', 400, /JSON/],
    ['/v3/kv/put', { key: 'Zm9v', lease: '7' }, 501, 'The field lease is not supported'],
    ['/v3/kv/txn', { success: [{ requestTxn: {} }] }, 501, 'The operation requestTxn is not supported'],
    ['/v3/kv/txn', { compare: [{ key: 'Zm9v', target: 'LEASE' }] }, 501, 'The target LEASE is not supported'],
    ['/v3/kv/txn', { compare: [{ key: 'Zm9v', target: 1 }] }, 501, 'The target 1 is not supported'],
    ['/v3/kv/txn', { compare: [{ key: 'Zm9v', target: 'SIZE' }] }, 400, 'The target SIZE is unknown'],
    ['/v3/kv/put', { lease: 0, prev_kv: false }, 400, 'The key is missing'],
    ['/v3/cluster/member/add', { ID: 'b', peerURLs: ['localhost:7004'] }, 400, /needs the address/],
    ['/v3/cluster/member/remove', { ID: 'z' }, 400, 'This server is not a member'],
    ['/v3/kv/put', { key: 'Zm9v', value: 'x'.repeat(2_000_000) }, 400, 'The request has more than 1572864 characters'],
    ['/v3/kv/txn', { success: [{ constructor: { key: 'Zm9v' } }] }, 501, 'The operation constructor is not supported'],
    ['/v3/kv/txn', { success: [{ requestPut: {}, requestRange: {} }] }, 400, 'Each request of a transaction has one operation'],
    ['/v3/kv/range', { key: 'Zm9v', limit: -1 }, 400, 'Expected a number from 0 on, found -1'],
    ['/v3/cluster/member/add', { peerURLs: ['http://127.0.0.1:7004'] }, 400, 'The request needs the ID of a server, such as "ID": "d"'],
    ['/v3/cluster/member/add', { ID: 'a', peerURLs: ['http://127.0.0.1:1'] }, 400, /remove it first/],
    ['/v3/maintenance/transfer-leadership', { targetID: 'b' }, 400, 'This server is not a member'],
    ['/v3/cluster/member/remove', { ID: 'a' }, 400, "The last server of a cluster can't be removed"],
    ['/v3/kv/nothing', {}, 404, 'Not Found'],
  ] as const;
  for (const [path, request, status, message] of refusals) {
    const answer = await cluster.ask(0, path, request);
    assert.equal(answer.status, status);
    const { error } = answer.body as { error: string };
    if (message instanceof RegExp) assert.match(error, message);
    else assert.equal(error, message);
  }
});

test('a web page cannot send a command, from another origin or with its own name for the server', async (t) => {
  const cluster = await start(t, 1);
  await cluster.ask(0, '/v3/kv/put', { key: 'Zm9v' });
  for (const origin of ['https://example.com', 'null', `http://${cluster.addressOf(0)}`])
    assert.equal((await cluster.ask(0, '/v3/kv/deleterange', { key: 'Zm9v' }, { origin })).status, 403);
  assert.equal(((await cluster.ask(0, '/v3/kv/range', { key: 'Zm9v' })).body as { count: string }).count, '1');
});

test('a command with a session is executed once, whichever server receives it', async (t) => {
  const cluster = await start(t, 3);
  const { session } = (await cluster.askUntilAvailable(0, '/v3/session/open', {})).body as { session: string };
  const ask = (index: number) => cluster.askUntilAvailable(index, '/v3/kv/put', { key: 'Zm9v' }, { session: `${session} 1 1` });
  const revisions = [await ask(0), await ask(1), await ask(2)].map(
    ({ body }) => (body as { header: { revision: string } }).header.revision,
  );
  assert.deepEqual(revisions, ['2', '2', '2']);
});

async function checkHandOver(t: TestContext, stop: (server: ChildProcess) => void): Promise<void> {
  const cluster = await start(t, 3);
  const leader = await cluster.findLeader();
  const other = (leader + 1) % 3;
  stop(cluster.processes[leader]!);
  assert.deepEqual(await once(cluster.processes[leader]!, 'exit'), [0, null]);
  assert.notEqual(await cluster.findLeader(other), leader);
  assert.equal((await cluster.ask(other, '/v3/kv/put', { key: 'Zm9v' })).status, 200);
}

test('on SIGTERM, a leader hands over before it ends', { skip: process.platform === 'win32' && 'Windows has no SIGTERM' }, (t) =>
  checkHandOver(t, (server) => server.kill('SIGTERM')),
);

test('on the message "shutdown", it does the same', (t) => checkHandOver(t, (server) => server.send('shutdown')));
