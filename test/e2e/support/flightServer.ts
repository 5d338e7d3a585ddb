// A server under the flight recorder, and the traces that it saves.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { vi } from 'vitest';
import { listProcesses } from '../../../src/host/system/processes.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { commandLine, type Running, start, traces } from '../../unit/cli/commandLine.ts';

export const files = {
  'server.cjs': `
    const { setTimeout: sleep } = require('node:timers/promises');
    function block() {
      for (const start = process.cpuUsage(); process.cpuUsage(start).user < 400_000; ) for (let i = 0; i < 1e6; i++);
    }
    const server = require('node:http').createServer({ connectionsCheckingInterval: 1e9 }, async ({ url }, response) => {
      if (url === '/slow') await sleep(300);
      if (url === '/block') block();
      if (url === '/reject') Promise.reject(new RangeError('no stock'));
      if (url === '/hang') await new Promise(() => {});
      while (url === '/spin');
      if (url === '/exit') process.exit(7);
      response.end();
    });
    process.on('unhandledRejection', () => {});
    server.listen(0, '127.0.0.1', () => {
      if (process.argv[2]) process.setuid(process.argv[2]);
      console.log('port', server.address().port);
    });
    exports.block = block;`,
  'family.cjs': `
    console.log(Object.keys(require.cache).length, process.listenerCount('SIGURG'));
    new (require('worker_threads').Worker)('(async function inWorker() {})()', { eval: true });
    require('child_process').fork('child.cjs');
    process.exitCode = Number(process.argv[2]);`,
  'child.cjs': '(async function inChild() {})()',
};
export const register = join(dirname(commandLine), 'register.cjs');

export function startRegistered(cwd: string, options: string, args = ['server.cjs'], node = process.execPath): Running {
  return start(cwd, node, ['--require', register, ...args], { ...process.env, TRACE_CONCURRENCY_OPTIONS: options });
}

export async function request(server: Running, path: string, headers = {}): Promise<unknown> {
  const port = /port (\d+)/.exec(await server.output('port'))![1];
  return fetch(`http://127.0.0.1:${port}${path}`, { headers }).catch(() => null);
}

/** Keeps the server active until the files that its thread has now have been deleted. */
export async function expireStart(cwd: string, server: Running): Promise<void> {
  await request(server, '/');
  const ring = join(cwd, '.trace-concurrency', traces(cwd).find((name) => !name.endsWith('.ctrace'))!);
  await request(server, '/');
  const early = readdirSync(ring).filter((name) => /^[1-9].*\.segment$/.test(name));
  await waitUntil(async () => (await request(server, '/')) && !early.some((name) => existsSync(join(ring, name))));
}

export const waitUntil = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitUntil(check, { timeout: 60_000, interval: 100 });

export async function savedOn(cwd: string, kind: string): Promise<Trace> {
  const name = await waitUntil(() => traces(cwd).find((each) => each.endsWith(`.on-${kind}.ctrace`)));
  return loadTrace(join(cwd, '.trace-concurrency', name!)).trace;
}

/** The helper of a program, or the program of a launcher. */
export const childOf = ({ child }: Running): number => listProcesses().find(({ parentPid }) => parentPid === child.pid)!.pid;
