// Lets an earlier version of the templates `fetch` and `raft` store data, and continues with today's.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt, commandLine, type SoakResult, watchRun } from '../soak.ts';
import { startRaft } from './raftServer.ts';

const earlierCommit = '65a7b36e';
const port = 20_480;

async function continueFetch(folder: string, earlier: string, today: string): Promise<void> {
  const requests: string[] = [];
  let isHealed = false;
  const origin = createServer(({ url = '', headers }, response) => {
    requests.push(url);
    response.writeHead(url === '/2' && !isHealed ? 404 : headers['if-none-match'] ? 304 : 200, { etag: '"1"' }).end(url);
  }).listen(0, '127.0.0.1');
  await once(origin.unref(), 'listening');
  const [list, out, cache] = ['list.txt', 'results.db', 'cache.db'].map((name) => join(folder, name)) as [string, string, string];
  const run = (project: string, ...args: readonly string[]) =>
    watchRun(process.execPath, [join(project, 'src/main.ts'), ...args], undefined, { no_proxy: '127.0.0.1' });
  async function fetchList(project: string, count: number, database: string, ...options: readonly string[]): Promise<readonly string[]> {
    const urls = Array.from({ length: count }, (_, index) => `http://127.0.0.1:${(origin.address() as AddressInfo).port}/${index + 1}`);
    writeFileSync(list, `# a comment\r\n\r\n${urls.join('\r\n')}\r\n`);
    assert.equal((await run(project, 'fetch', list, '--quiet', '--out', database, '--cache', cache, ...options)).code, 0);
    const rows = (await run(project, 'export', database)).stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    return rows.map(({ line, outcome, body }) => `${line} ${outcome} ${body}`).sort();
  }
  await fetchList(earlier, 2, out);
  assert.equal((await run(today, 'export', out)).stdout, (await run(earlier, 'export', out)).stdout);
  isHealed = true;
  assert.deepEqual(await fetchList(today, 3, out, '--retry-failed'), ['3 ok /1', '4 ok /2', '5 ok /3']);
  assert.deepEqual(requests.sort(), ['/1', '/2', '/2', '/3']);
  assert.deepEqual(await fetchList(today, 1, join(folder, 'again.db')), ['3 unchanged /1']);
}

/** The log also has commands that are refused today, or have another meaning. They must give the data that they gave then. */
async function continueRaft(folder: string, earlier: string, today: string): Promise<void> {
  const put = (key: string, value: string) => ({ requestPut: { key, value } });
  const transactions = [
    { success: [put('YQ==', 'MQ=='), put('YQ==', 'Mg=='), put('Yg==', 'not Base64')] },
    { compare: [{ key: 'AA==', range_end: 'AA==', result: 'GREATER' }], success: [put('Yw==', 'MQ==')], failure: [put('Yw==', 'Mg==')] },
    { compare: [{ version: 0 }], success: [put('ZA==', 'MQ==')] },
  ];
  const data: unknown[] = [];
  for (const project of [earlier, today]) {
    const server = await startRaft(project, join(folder, 'data'), port);
    try {
      if (project === earlier) for (const transaction of transactions) assert.equal((await server.ask('txn', transaction)).status, 200);
      const { kvs, count } = (await server.ask('range', { key: 'AA==', range_end: 'AA==' })).body;
      assert.equal(count, '4');
      data.push(kvs);
    } finally {
      await server.stop();
    }
  }
  assert.deepEqual(data[1], data[0]);
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'template-data-'));
  for (const [template, check] of Object.entries({ fetch: continueFetch, raft: continueRaft })) {
    yield await attempt(`${template} continues with the data of ${earlierCommit}`, async () => {
      const [earlier, today] = [join(folder, 'src/templates', template), join(folder, template)];
      const input = execFileSync('git', ['archive', earlierCommit, `src/templates/${template}`], {
        cwd: join(import.meta.dirname, '../../..'),
        maxBuffer: 1 << 26,
      });
      execFileSync('tar', ['-x', '-C', folder], { input });
      await watchRun(process.execPath, [commandLine, 'new', template, today]);
      symlinkSync(join(today, 'node_modules'), join(earlier, 'node_modules'));
      await check(folder, earlier, today);
    });
  }
  rmSync(folder, { recursive: true });
}
