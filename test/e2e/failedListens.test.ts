// A `listen` that has failed is one finding at the user's line: listenFailed, listenErrorThrown and listenedAfterFailure.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { translateText } from '../../src/text/translate.ts';
import { record } from './support/record.ts';
import { makeFolder, root } from './support/runs.ts';

const host = "'127.0.0.1'";
const takePort = `import net from 'node:net'; import { once } from 'node:events';
const taken = net.createServer().listen(0, ${host}).unref();
await once(taken, 'listening');
const { port } = taken.address();`;

/** The code starts in line 5. */
async function findingsOf(code: string, ...options: string[]) {
  const cwd = makeFolder();
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  writeFileSync(join(cwd, 'main.mjs'), `${takePort}\n${code}`);
  const { trace } = await record([...options, 'main.mjs'], { node: process.execPath, cwd });
  const findings = collectFindings(loadTrace(trace).trace).filter(({ rule }) => rule !== 'slow-await');
  for (const { message } of findings) expect(translateText(message)).toContain('could not listen');
  return findings.map(({ severity, rule, location }) => `${severity} ${rule} ${location?.line}`);
}

const serverOf = (module: string): string => `const server = (await import('node:${module}')).createServer();\n`;
const fastify = "const app = (await import('fastify')).default();\n";
const retry = `${serverOf('http')}server.listen(port, ${host});
  server.on('error', () => server.listen(0, ${host}, () => server.close()));`;
const beside = `${serverOf('https')}server.on('error', () => {}).listen(port, ${host});
  const metrics = net.createServer().listen(0, ${host}, () => metrics.close());`;

it.each([
  ['an uncaught error', 'uncaught-exception', `${serverOf('http2')}server.listen(port, ${host});`, []],
  ['a rejection without its message', 'unhandled-rejection', `${serverOf('net')}await once(server.listen(port, ${host}), 'listening');`, ['--no-output']],
])('%s is one finding, and keeps the rule %s', async (_, rule, code, options) => {
  expect(await findingsOf(code, '--level=full', ...options)).toEqual([`error ${rule} 6`]);
});

it.each([
  ['a server that then listens elsewhere', 'information', retry, []],
  ['a server beside one that listens', 'warning', beside, []],
  ['the callback of Express', 'warning', `const app = (await import('express')).default();\napp.listen(port, ${host}, () => {});`, []],
])('%s is one finding of the severity %s', async (_, severity, code, options) => {
  expect(await findingsOf(code, '--level=full', ...options)).toEqual([`${severity} listen-failed 6`]);
});

it.each([
  ['the callback of Fastify', 'warning', `${fastify}app.listen({ port, host: ${host} }, () => {});`, 'full'],
  [
    'an exit after Fastify has failed',
    'error',
    `${fastify}try { await app.listen({ port, host: ${host} }); } catch { process.exit(1); }`,
    'full',
  ],
  ['a server that listens elsewhere at level watch', 'information', retry, 'watch'],
])('%s is one finding of the severity %s @variant', async (_, severity, code, level) => {
  expect(await findingsOf(code, `--level=${level}`)).toEqual([`${severity} listen-failed 6`]);
});

it('finds the failure of a worker of a cluster, which Node.js does not publish @variant', async () => {
  const code = `const cluster = (await import('node:cluster')).default;
    if (cluster.isWorker) net.createServer().on('error', () => process.disconnect()).listen(Number(process.env.TAKEN), ${host});
    else cluster.fork({ TAKEN: port });`;
  expect(await findingsOf(code, '--level=full')).toEqual(['warning listen-failed 6']);
});
