// Sends generated requests to the Raft template and to a real etcd: each gets the same answer, or a refusal with a reason.
// Also stalls the servers of the template's example. SOAK_SEED repeats a run, and SOAK_REQUESTS sets its length.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { attempt, commandLine, type SoakResult, watchRun } from '../soak.ts';
import { generateRequests } from './etcdRequests.ts';
import { type Answer, type KeyValueServer, startRaft, startServer } from './raftServer.ts';

const port = 20_470;

function findEtcd(folder: string): string {
  if (spawnSync('etcd', ['--version']).status === 0) return 'etcd';
  if (spawnSync('apt-get', ['download', 'etcd-server'], { cwd: folder }).status !== 0) {
    throw new Error("etcd is not on the PATH, and apt-get can't download etcd-server. Install etcd 3.4, or run apt-get update.");
  }
  execFileSync('dpkg', ['--extract', readdirSync(folder).find((name) => name.endsWith('.deb'))!, 'debian'], { cwd: folder });
  return join(folder, 'debian/usr/bin/etcd');
}

function startEtcd(command: string, folder: string): Promise<KeyValueServer> {
  const [clients, peers] = [`http://127.0.0.1:${port + 2}`, `http://127.0.0.1:${port + 3}`];
  return startServer(port + 2, command, [
    ...['--data-dir', join(folder, 'etcd'), '--listen-client-urls', clients, '--advertise-client-urls', clients],
    ...['--listen-peer-urls', peers, '--initial-advertise-peer-urls', peers, '--initial-cluster', `default=${peers}`],
  ]);
}

/** The rest of the header names the server. */
const comparable = ({ status, body: { header, ...body } }: Answer) => ({ status, body, revision: Object(header).revision as unknown });

async function compare(raft: KeyValueServer, etcd: KeyValueServer, seed: number): Promise<string> {
  const counts = { same: 0, refused: 0 };
  const everything = { method: 'range', request: { key: 'AA==', range_end: 'AA==' }, isDamaged: false };
  for (const { method, request, isDamaged } of [
    ...(await generateRequests(Number(process.env['SOAK_REQUESTS'] ?? 20_000), seed)),
    everything,
  ]) {
    const answer = await raft.ask(method, request);
    const { error, executed } = answer.body;
    const isRefusal = [400, 501].includes(answer.status) && executed === 'never' && /^(The|Expected|Each|A) /.test(String(error));
    // etcd does not get what it may execute, so that both keep the same data. It misses a put within a deletion to the end of the keys.
    const isExcused = isDamaged || (/twice/.test(String(error)) && JSON.stringify(request).includes('"rangeEnd":"AA=="'));
    const expected = isRefusal && isExcused ? undefined : await etcd.ask(method, request);
    const agrees =
      expected === undefined || (isRefusal ? expected.status === 400 : isDeepStrictEqual(comparable(answer), comparable(expected)));
    if (!agrees)
      throw new Error(
        [`${method} differs`, ...[request, { raft: answer }, { etcd: expected }].map((part) => JSON.stringify(part))].join('\n'),
      );
    counts[isRefusal ? 'refused' : 'same']++;
  }
  return `${counts.same} equal answers, ${counts.refused} refusals`;
}

/** As on a machine that is too slow. */
async function stallExample(project: string): Promise<void> {
  const script = 'exec "$0" "$1" 2>&1';
  const { code, stdout } = await watchRun('sh', ['-c', script, process.execPath, join(project, 'example/main.ts')], (child) => {
    child.stdout!.once('data', () => {
      const servers = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').trim().split(' ');
      for (const server of servers) process.kill(Number(server), 'SIGSTOP');
    });
  });
  if (code !== 1 || !stdout.includes('too busy') || stdout.includes('ClientError')) throw new Error(`Exit code ${code}:\n${stdout}`);
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-soak-'));
  const project = join(folder, 'raft');
  const seed = Number(process.env['SOAK_SEED'] ?? Math.floor(Math.random() * 2 ** 31));
  const servers: KeyValueServer[] = [];
  await watchRun(process.execPath, [commandLine, 'new', '--no-install', 'raft', project]);
  yield await attempt(`requests with SOAK_SEED=${seed}`, async () => {
    const command = findEtcd(folder);
    servers.push(await startRaft(project, join(folder, 'data'), port, '--first-start'));
    servers.push(await startEtcd(command, folder));
    return `${await compare(servers[0]!, servers[1]!, seed)}, ${String(execFileSync(command, ['--version'])).split('\n')[0]}`;
  });
  await Promise.all(servers.map((server) => server.stop()));
  if (process.platform === 'linux')
    yield await attempt('the example explains why it stops if its servers stall', () => stallExample(project));
  rmSync(folder, { recursive: true });
}
