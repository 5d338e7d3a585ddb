// Two services on two hosts, one of them behind the NAT, upload to an S3 server. That is killed in the middle.

import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openStore } from '../../../src/store/openStore.ts';
import { attempt, commandLine, type SoakResult } from '../soak.ts';
import { containerAddress, type HostName, hosts, type Network } from './hosts.ts';
import { bucket, createSeaweed, type Seaweed, secretKey } from './seaweed.ts';

const node = process.execPath;
const root = join(import.meta.dirname, '../../..');
const relay = join(import.meta.dirname, 'relay.mjs');
const store = `s3://${bucket}/fleet`;
const shop = `${hosts.a.address}:19010`;

export async function* servicesOnHosts(network: Network, folder: string): AsyncGenerator<SoakResult, void> {
  const seaweed = await createSeaweed(join(folder, 'seaweed'));
  const socket = join(folder, 's3.sock');
  const outer = spawn(node, [relay, socket, String(seaweed.port)], { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    await Promise.all([seaweed.start(), once(outer.stdout, 'data')]);
    // Each host reaches the server through the same port of its own loopback address.
    for (const host of ['a', 'c'] as const) await once(network.start(host, [node, relay, String(seaweed.port), socket]).stdout!, 'data');
    const startService = (host: HostName, options: string, ...args: readonly string[]): ChildProcess => {
      const TRACE_CONCURRENCY_OPTIONS = `--traces ${join(folder, `traces-${host}`)} --store ${store} ${options}`;
      const command = [node, '--require', join(root, 'dist/register.cjs'), join(root, 'test/programs/machines/service.mjs'), ...args];
      return network.start(host, command, { ...process.env, ...seaweed.env, TRACE_CONCURRENCY_OPTIONS });
    };
    const services = [
      startService('c', '', `${containerAddress}:19110`),
      startService('a', '--save-on slow-request=300ms', shop, `http://${hosts.c.address}:19010`),
    ];
    await Promise.all(services.map((child) => once(child.stdout!, 'data')));
    yield await attempt('a slow request is pulled by its trace id', () => checkPull(network, seaweed, folder, 'a1'.repeat(16)));
    // A trigger is ignored for a minute after it has saved a trace.
    await sleep(61_000);
    await seaweed.kill();
    const traceId = 'b2'.repeat(16);
    yield await attempt('the services answer while the store is down', () => request(network, traceId));
    await sleep(4000);
    await seaweed.start();
    yield await attempt('their records arrive when it is back', () => checkPull(network, seaweed, folder, traceId, false));
    yield await attempt('a listing has all of its pages', () => checkPages(seaweed));
    yield await attempt('no file has the secret key', async () => checkSecrets(folder));
  } finally {
    outer.kill();
    await seaweed.kill();
  }
}

async function request(network: Network, traceId: string): Promise<void> {
  const call = `fetch('http://${shop}/slow', { headers: { traceparent: '00-${traceId}-00f067aa0ba902b7-01' } }).then((r) => r.text()).then(console.log)`;
  assert.equal(String(await once(network.start('u', [node, '-e', call]).stdout!, 'data')).trim(), '7');
}

async function checkPull(network: Network, { env }: Seaweed, folder: string, traceId: string, sendsRequest = true): Promise<string> {
  if (sendsRequest) await request(network, traceId);
  const out = join(folder, `${traceId}.ctrace`);
  const pull = (): string =>
    spawnSync(node, [commandLine, 'pull', store, '--trace-id', traceId, '-o', out], { env: { ...process.env, ...env }, encoding: 'utf8' })
      .stderr;
  for (let tries = 0, said = pull(); !said.includes('of 2 machines'); said = pull()) {
    assert.ok(tries++ < 30, said);
    await sleep(2000);
  }
  const report = execFileSync(node, [commandLine, 'check', out], { encoding: 'utf8' });
  const explained = /GET \/slow took .*countStock waited .* at service\.mjs:9/.exec(report);
  assert.ok(explained, report);
  return explained[0];
}

async function checkPages({ env }: Seaweed): Promise<void> {
  Object.assign(process.env, env);
  const own = openStore(`s3://${bucket}/pages`);
  const keys = Array.from({ length: 1100 }, (_, at) => `k/${10_000 + at}`);
  for (let at = 0; at < keys.length; at += 20) await Promise.all(keys.slice(at, at + 20).map((key) => own.put(key, Uint8Array.of(1))));
  const listed: string[] = [];
  for await (const key of own.list('k/', keys[9])) listed.push(key);
  own.close();
  assert.deepEqual(listed, keys.slice(10));
}

function checkSecrets(folder: string): void {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile() && !entry.parentPath.includes('seaweed'),
  );
  assert.ok(files.length > 4);
  assert.deepEqual(
    files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name)).includes(secretKey)),
    [],
  );
}
