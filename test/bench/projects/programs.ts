// The three published programs of the benchmark `projects`, and how their work is checked.

import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pageCount } from './workspace.ts';

export interface Program {
  /** The arguments of Node.js. `output` is an empty folder. */
  args(output: string): readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  /** Whether its packages include OpenTelemetry with all instrumentations. Other programs get only that for HTTP. */
  readonly hasOwnOpenTelemetry?: boolean;
  /** Accompanies a run, and describes the work that it has done. All variants must give the same text. */
  work(stdout: Readable, output: string): Promise<string>;
}

const connections = 8;
const requestsPerConnection = 250;
/** These need few other packages, and listen only on the loopback interface. */
const testFiles = ['404s', 'decorator', 'hooks-async', 'route-prefix'];

export async function readPort(stdout: Readable): Promise<string> {
  const port = String((await once(stdout, 'data'))[0]).trim();
  assert.match(port, /^\d+$/);
  return port;
}

export const programs: Readonly<Record<'server' | 'build' | 'tests', Program>> = {
  server: {
    args: () => ['server.cjs'],
    async work(stdout) {
      const port = await readPort(stdout);
      const agent = new Agent({ keepAlive: true });
      const request = async (path: string): Promise<string> =>
        text((await once(get({ host: '127.0.0.1', port, path, agent }), 'response'))[0]);
      const client = async (): Promise<void> => {
        for (let sent = 0; sent < requestsPerConnection; sent++) assert.match(await request('/'), /Total: 114$/);
      };
      await Promise.all(Array.from({ length: connections }, client)).finally(() => request('/stop'));
      return `Node-RED, ${connections * requestsPerConnection} requests`;
    },
  },
  build: {
    args: (output) => ['packages/@11ty/eleventy/cmd.cjs', '--quiet', '--input=site', `--output=${output}`],
    async work(stdout, output) {
      await text(stdout);
      const files = globSync(join(output, '*/index.html')).sort();
      assert.equal(files.length, pageCount);
      return `Eleventy, ${pageCount} pages with the hash ${hash('sha1', files.map((file) => readFileSync(file)).join()).slice(0, 8)}`;
    },
  },
  tests: {
    args: () => [
      '--test',
      '--test-concurrency=1',
      '--test-reporter=tap',
      ...testFiles.map((name) => `packages/fastify/test/${name}.test.js`),
    ],
    async work(stdout) {
      return `Fastify, ${/^# pass (\d+)$/m.exec(await text(stdout))?.[1]} tests in ${testFiles.length} processes`;
    },
  },
};
