// Checks the examples of the library's page in a project that has the package installed.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

const root = join(import.meta.dirname, '../..');

const serve = (handler) => `
  import { once } from 'node:events';
  import { writeFile } from 'node:fs/promises';
  import { createServer } from 'node:http';
  const server = createServer(${handler}).listen(0, '127.0.0.1');
  await once(server, 'listening');
  async function download() { await (await fetch('http://127.0.0.1:' + server.address().port)).text(); }`;

/** Each breaks its example if `BUG` is set. */
const programs = {
  'crawl.ts': `${serve('(_, response) => response.end()')}
    await Promise.all(Array.from({ length: process.env.BUG ? 6 : 5 }, async () => { await download(); await download(); }));
    server.close();`,
  'orders.ts': `${serve(`async (_, response) => {
      const stored = writeFile('order.json', '{}');
      if (!process.env.BUG) await stored;
      response.writeHead(201).end();
    }`)}
    await download();
    server.close();`,
  'jobs.ts': 'async function job() { await new Promise((done) => process.env.BUG || setImmediate(done)); } job(); export {};',
};

export async function checkLibraryExamples(cwd) {
  const run = (args, env = {}) => promisify(execFile)(process.execPath, args, { cwd, env: { ...process.env, ...env } });
  const page = readFileSync(join(root, 'docs/reference/library.md'), 'utf8');
  const examples = Array.from(page.matchAll(/```ts\n(.*?)```/gs), ([, code], at) => [`example${at}.mts`, code]);
  assert.equal(examples.length, 3);
  for (const [name, code] of [...examples, ...Object.entries(programs)]) writeFileSync(join(cwd, name), code);
  const names = examples.map(([name]) => name);
  const options = ['--strict', '--noEmit', '--module', 'nodenext', '--types', 'node', '--typeRoots', join(root, 'node_modules/@types')];
  await run([join(root, 'node_modules/typescript/bin/tsc'), ...options, ...names]).catch(({ stdout }) => assert.fail(stdout));
  for (const name of names) {
    await run([name]);
    await assert.rejects(run([name], { BUG: '1' }), /AssertionError/, name);
  }
}
