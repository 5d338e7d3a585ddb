// I/O for the benchmark of the scheduler. The argument selects the kind.

import { once } from 'node:events';
import { readFile, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const repeat = async (rounds, width, work) => {
  for (let round = 0; round < rounds; round++) await Promise.all(Array.from({ length: width }, (_, index) => work(index)));
};

const workloads = {
  nothing() {},
  async http() {
    const server = createServer((_request, response) => response.end('ok')).listen(0, '127.0.0.1');
    await once(server, 'listening');
    await repeat(100, 10, async () => (await fetch(`http://127.0.0.1:${server.address().port}`)).text());
    server.close();
  },
  files: () =>
    repeat(50, 10, async (index) => {
      const file = join(tmpdir(), `${index}.json`);
      await writeFile(file, JSON.stringify(process.versions));
      JSON.parse(await readFile(file, 'utf8'));
    }),
  stat: () => repeat(200, 20, () => stat('.')),
};

await workloads[process.argv[2]]();
