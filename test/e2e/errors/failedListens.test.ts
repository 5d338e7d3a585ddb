// A `listen` that has failed is one finding at the user's line: listenFailed, listenErrorThrown and listenedAfterFailure.

import { symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lazily } from '../support/inTurn.ts';
import { record } from '../support/record.ts';
import { makeFolder, programs, root } from '../support/runs.ts';

const host = "'127.0.0.1'";
const takePort = `import net from 'node:net'; import { once } from 'node:events';
const taken = net.createServer().listen(0, ${host}).unref();
await once(taken, 'listening');
const { port } = taken.address();`;

const fileOf = (at: number): string => `program${at}.mjs`;
const summaryOf = ({ severity, rule, location }): string => `${severity} ${rule} ${location?.line}`;

/** Runs the programs in one process. The code of each starts in line 5. */
async function recordFindings(codes: readonly string[], ...options: string[]) {
  const cwd = makeFolder();
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  const files = codes.map((_, at) => join(cwd, fileOf(at)));
  for (const [at, code] of codes.entries()) writeFileSync(files[at], `${takePort}\n${code}`);
  const command = files.length === 1 ? files : [join(programs, 'together.cjs'), ...files];
  const { trace } = await record([...options, ...command], { node: process.execPath, cwd });
  const findings = collectFindings(loadTrace(trace).trace).filter(({ rule }) => rule !== 'slow-await');
  for (const { message } of findings) expect(translateText(message)).toContain('could not listen');
  return findings;
}

async function findingsOf(code: string, ...options: string[]) {
  return (await recordFindings([code], ...options)).map(summaryOf);
}

const serverOf = (module: string): string => `const server = (await import('node:${module}')).createServer();\n`;
const fastify = "const app = (await import('fastify')).default();\n";
const retry = `${serverOf('http')}server.listen(port, ${host});
  server.on('error', () => server.listen(0, ${host}, () => server.close()));`;
const beside = `${serverOf('https')}server.on('error', () => {}).listen(port, ${host});
  const metrics = net.createServer().listen(0, ${host}, () => metrics.close());`;
const listenElsewhere = `const next = net.createServer().listen(0, ${host}, () => next.close());`;
const failThen = (listener: string): string => `${serverOf('net')}server.listen(port, ${host}).on('error', ${listener});`;
const unrelated = `${failThen('() => {}')} setTimeout(() => { ${listenElsewhere} }, 50);`;
const newServer = failThen(`() => { ${listenElsewhere} }`);
const thirdServer = `const ports = [port, port, 0];
  function attempt() { const next = net.createServer().on('error', attempt).listen(ports.shift(), ${host}, () => next.close()); }
  attempt();`;
const afterWork = failThen(`async () => { await (await import('node:fs/promises')).stat('.'); setTimeout(() => { ${listenElsewhere} }); }`);
const sameServerLater = `${failThen('() => {}')} setTimeout(() => server.listen(0, ${host}, () => server.close()), 50);`;

const express = `const app = (await import('express')).default();\napp.listen(port, ${host}, () => {});`;
const callerOf = (kind: string): string => `${kind} start() { net.createServer().on('error', () => {}).listen(port, ${host}); }\nstart();`;
const callers = ['async function', 'function'];

/** By level, the programs that share a process. */
const sharing = {
  full: [unrelated, afterWork, sameServerLater, retry, beside, express, ...callers.map(callerOf)],
  watch: [unrelated, newServer, thirdServer],
};
const sharedFindings = {
  full: lazily(() => recordFindings(sharing.full, '--level=full')),
  watch: lazily(() => recordFindings(sharing.watch, '--level=watch')),
};

async function findingsAmongOthers(code: string, level: string) {
  const findings = await sharedFindings[level]();
  return findings.filter(({ location }) => basename(location.file) === fileOf(sharing[level].indexOf(code)));
}

it.each([
  ['an unrelated server', 'full', 'warning', unrelated],
  ['an unrelated server', 'watch', 'warning', unrelated],
  ['a server that the listener of the error starts', 'watch', 'information', newServer],
  ['a server that the error leads to', 'full', 'information', afterWork],
  ['the third server of a chain', 'watch', 'information', thirdServer],
  ['the same server', 'full', 'information', sameServerLater],
])('if %s listens later at level %s, the severity is %s', async (_, level, severity, code) => {
  expect((await findingsAmongOthers(code, level)).map(summaryOf)).toEqual([`${severity} listen-failed 6`]);
});

it.each(callers)('names the %s that has called listen', async (kind) => {
  expect(await findingsAmongOthers(callerOf(kind), 'full')).toMatchObject([{ name: 'start' }]);
});

it.each([
  ['an uncaught error', 'uncaught-exception', `${serverOf('http2')}server.listen(port, ${host});`, []],
  [
    'a rejection without its message',
    'unhandled-rejection',
    `${serverOf('net')}await once(server.listen(port, ${host}), 'listening');`,
    ['--no-output'],
  ],
])('%s is one finding, and keeps the rule %s', async (_, rule, code, options) => {
  expect(await findingsOf(code, '--level=full', ...options)).toEqual([`error ${rule} 6`]);
});

it.each([
  ['a server that then listens elsewhere', 'information', retry],
  ['a server beside one that listens', 'warning', beside],
  ['the callback of Express', 'warning', express],
])('%s is one finding of the severity %s', async (_, severity, code) => {
  expect((await findingsAmongOthers(code, 'full')).map(summaryOf)).toEqual([`${severity} listen-failed 6`]);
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
])('%s is one finding of the severity %s', async (_, severity, code, level) => {
  expect(await findingsOf(code, `--level=${level}`)).toEqual([`${severity} listen-failed 6`]);
});

it('finds the failure of a worker of a cluster, which Node.js does not publish', async () => {
  const code = `const cluster = (await import('node:cluster')).default;
    if (cluster.isWorker) net.createServer().on('error', () => process.disconnect()).listen(Number(process.env.TAKEN), ${host});
    else cluster.fork({ TAKEN: port });`;
  expect(await findingsOf(code, '--level=full')).toEqual(['warning listen-failed 6']);
});
