// The small application of the benchmark `projects`: its folder and its client.

import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Program, readPort } from './programs.ts';
import { ensureTools } from './workspace.ts';

/** Posts the body, if there is one. Returns the text of the response, which must have that status. */
type Send = (path: string, status: number, body?: object) => Promise<string>;

const requestsPerVisit = 10;

/** Its packages are not in test/packages/projects, because Node-RED needs another version of Express. */
export function createApplicationWorkspace(folder: string): string {
  const workspace = join(mkdtempSync(join(folder, 'application-')), 'workspace');
  cpSync(join(import.meta.dirname, '../workloads/projects/application.mjs'), join(workspace, 'application.mjs'));
  symlinkSync(join(ensureTools('application'), 'node_modules'), join(workspace, 'node_modules'));
  writeFileSync(join(workspace, 'package.json'), '{ "private": true }');
  return workspace;
}

function connect(port: string): Send {
  const options = { host: '127.0.0.1', port, agent: new Agent({ keepAlive: true }), headers: { 'content-type': 'application/json' } };
  return async (path, status, body) => {
    const sent = request({ ...options, path, method: body === undefined ? 'GET' : 'POST' }).end(JSON.stringify(body));
    const [response] = await once(sent, 'response');
    const answer = await text(response);
    assert.equal(response.statusCode, status, `${path}: ${answer}`);
    return answer;
  };
}

async function visit(send: Send): Promise<readonly string[]> {
  const paths: string[] = [];
  for (const title of ['Emma', 'Ulysses', 'Walden']) paths.push(`/books/${JSON.parse(await send('/books', 201, { title, copies: 3 })).id}`);
  return [
    await send('/books', 422, { copies: 0 }),
    ...(await Promise.all(paths.slice(1).map((path) => send(`${path}/loans`, 200, { reader: 'Ada' })))),
    await send('/books', 200),
    await send(paths[1], 200),
    await send('/books/0', 404),
    await send('/loans', 200),
  ];
}

export function application(requests: number, postgresPort: number): Program {
  return {
    args: () => ['application.mjs'],
    environment: { PGPORT: String(postgresPort) },
    hasOwnOpenTelemetry: true,
    async work(stdout) {
      const send = connect(await readPort(stdout));
      const answers: string[] = [];
      try {
        for (let sent = 0; sent < requests; sent += requestsPerVisit) answers.push(...(await visit(send)));
      } finally {
        await send('/stop', 200);
      }
      return `Express, ${requests} responses with the hash ${hash('sha1', answers.join()).slice(0, 8)}`;
    },
  };
}
